// `npm run bench -- --against COMMIT [NAME…]` runs the same benchmarks on the
// working tree and on COMMIT. The commit is installed from its own lockfile in
// a temporary folder. Runs of the two versions alternate, so that background
// load affects both equally.

import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync, existsSync, mkdirSync, renameSync, rmSync, symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { amount } from './format-measurement.ts';
import { median } from './row.ts';
import type { Row } from './row.ts';

const HERE = fileURLToPath(new URL('..', import.meta.url));
const TURNS = 3;
/** How many times one process runs a benchmark, so that the JIT warms up. */
const REPEATS = 3;

export interface Side {
  readonly title: string;
  readonly unit: string;
  readonly value: number;
}

/** Runs a benchmark REPEATS times in this process and returns the median. */
export async function measureSide({ title, unit, ours }: Row): Promise<Side> {
  const values: number[] = [];
  for (let i = 0; i < REPEATS; i += 1) values.push(await ours());
  return { title, unit, value: median(values) };
}

/** Prints a comparison for each named benchmark. Returns exit code 1 if any of
 *  them crashes in this tree. */
export function compareWith(commit: string, names: readonly string[]): number {
  const sha = execFileSync('git', ['rev-parse', '--short=12', `${commit}^{}`],
    { cwd: HERE, encoding: 'utf8' }).trim();
  const there = installed(sha);
  let failed = 0;
  for (const name of names) {
    const sides: (readonly [Side | undefined, Side | undefined])[] = [];
    for (let turn = 0; turn < TURNS; turn += 1) {
      const ours = sideOf(HERE, name);
      const theirs = ours && sideOf(there, name);
      sides.push([ours, theirs]);
      if (theirs === undefined) break;
    }
    if (sides.some(([ours]) => ours === undefined)) failed += 1;
    process.stdout.write(`${line(name, sha, sides)}\n`);
  }
  return failed === 0 ? 0 : 1;
}

/** Checks out and installs the commit, unless that has already been done, and
 *  returns its folder. Copies the working tree's benchmarks into the folder,
 *  because the commit's own benchmarks may measure something else. */
function installed(sha: string): string {
  const folder = join(tmpdir(), `clusterwright-${sha}`);
  if (!existsSync(folder)) {
    const begun = `${folder}.begun`;
    rmSync(begun, { recursive: true, force: true });
    mkdirSync(begun);
    const archive = execFileSync('git', ['archive', sha],
      { cwd: HERE, maxBuffer: 2 ** 30 });
    execFileSync('tar', ['-x'], { cwd: begun, input: archive });
    execFileSync('npm', ['ci', '--include=dev', '--include=optional'],
      { cwd: begun, stdio: ['ignore', 'ignore', 'inherit'] });
    renameSync(begun, folder);
  }
  const rows = join(folder, 'bench');
  rmSync(rows, { recursive: true, force: true });
  const opponents = join(HERE, 'bench', 'node_modules');
  cpSync(join(HERE, 'bench'), rows, {
    recursive: true, filter: (path) => path !== opponents,
  });
  symlinkSync(opponents, join(rows, 'node_modules'), 'junction');
  return folder;
}

/** Runs a benchmark in the checkout at `root`. Returns undefined if it
 *  fails. */
function sideOf(root: string, name: string): Side | undefined {
  const { status, stdout } = spawnSync(
    process.execPath, [join('bench', 'run.ts'), '--side', name],
    { cwd: root, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] },
  );
  const last = stdout.trimEnd().split('\n').at(-1);
  return status === 0 && last ? JSON.parse(last) as Side : undefined;
}

function line(
  name: string, sha: string,
  sides: readonly (readonly [Side | undefined, Side | undefined])[],
): string {
  const [[ours, theirs] = []] = sides;
  if (ours === undefined) return `${name.padEnd(20)}breaks off`;
  if (theirs === undefined) return `${name.padEnd(20)}${sha} cannot run it`;
  const [now, then] = [0, 1].map((side) =>
    median(sides.flatMap((both) => both[side]?.value ?? [])));
  return [
    name.padEnd(20),
    `now ${amount(now!, ours.unit)}`.padEnd(20),
    `${sha} ${amount(then!, ours.unit)}`.padEnd(32),
    `${(then! / now!).toFixed(2)}x`.padStart(8),
    `  ${ours.title}`,
  ].join('');
}
