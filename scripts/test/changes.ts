// Asks git which files have changed.
import { execFileSync } from 'node:child_process';
import { ROOT } from '../say.mjs';

function pathsFrom(root: string, ...args: string[]): string[] {
  const [verb, ...rest] = args;
  const output = execFileSync('git', [verb!, '-z', ...rest], {
    cwd: root, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'],
    maxBuffer: Infinity,
  });
  return output.split('\0').filter((path) => path !== '');
}

/** Files that differ from a commit, including deleted and untracked ones.
 *  Throws if git or the commit is missing. */
export function changedSince(commit: string, root = ROOT): string[] {
  return [
    ...pathsFrom(root, 'diff', '--name-only', '--no-renames',
      '--end-of-options', commit, '--'),
    ...pathsFrom(root, 'ls-files', '--others', '--exclude-standard'),
  ];
}

const RECENT_COMMITS = 20;

/** Lists the files with uncommitted changes, followed by the files that recent
 *  commits changed, newest first. Empty outside a git repository. */
export function recentlyChanged(root = ROOT): string[] {
  try {
    return [...new Set([
      ...changedSince('HEAD', root),
      ...pathsFrom(root, 'log', `-${RECENT_COMMITS}`, '--name-only',
        '--format='),
    ])];
  } catch {
    return [];
  }
}
