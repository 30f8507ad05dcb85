// Formats a line of `ls -l` output. Upstream: busybox, coreutils/ls.c.

import type { FileTree } from '../files.ts';
import type { FileStatus } from '../disk/disk.ts';
import { humanBytes } from './human-bytes.ts';

const MONTHS = [
  'Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov',
  'Dec',
];

export function longLine(
  files: FileTree,
  path: string,
  name: string,
  isHuman: boolean,
): string {
  const { kind, mode, bytes, at } = files.status(path, false);
  const size = isHuman ? humanBytes(bytes) : String(bytes);
  const links = kind === 'directory' ? 2 : 1;
  const month = MONTHS[Number(at.slice(5, 7)) - 1];
  const day = String(Number(at.slice(8, 10))).padStart(2);
  const end = kind === 'link' ? ` -> ${files.targetOf(path)}` : '';
  const owner = `${String(links).padStart(4)} root     root    `;
  return `${rights(kind, mode)} ${owner} ${size.padStart(9)} ${month} ${day} ${
    at.slice(11, 16)} ${name}${end}\n`;
}

/** Formats a file's type and permissions, such as 'drwxr-xr-x'. */
export function rights(kind: FileStatus['kind'], mode: number): string {
  const first = { file: '-', directory: 'd', link: 'l' }[kind];
  return first + [6, 3, 0].map((shift) => {
    const bits = (mode >> shift) & 7;
    return (bits & 4 ? 'r' : '-') + (bits & 2 ? 'w' : '-')
      + (bits & 1 ? 'x' : '-');
  }).join('');
}
