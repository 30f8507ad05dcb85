// Generates the /proc files that describe a container's processes.
// Upstream: the Linux kernel's procfs. This version has only the lines that
// probes and scripts read, and no memory or file descriptor information.

import type { Task } from './task.ts';

/** Returns the contents of a file such as /proc/1/status. Returns '' for a
 *  process directory, and undefined if the path does not exist. */
export function processFile(
  tasks: Iterable<Task>,
  path: string,
): string | undefined {
  const [, id, name = ''] = /^\/proc\/(\d+|self)\/?(\w*)$/.exec(path) ?? [];
  const pid = id === 'self' ? 1 : Number(id);
  const task = [...tasks].find((each) => each.pid === pid);
  if (task === undefined) return undefined;
  const words = task.title.split(' ');
  const program = words[0]!.split('/').pop()!.slice(0, 15);
  switch (name) {
    case '': return '';
    case 'cmdline': return `${words.join('\0')}\0`;
    case 'comm': return `${program}\n`;
    case 'status': return [
      ['Name', program], ['State', 'S (sleeping)'], ['Tgid', pid],
      ['Pid', pid], ['PPid', pid === 1 ? 0 : 1], ['Threads', 1],
    ].map((pair) => `${pair.join(':\t')}\n`).join('');
    default: return undefined;
  }
}
