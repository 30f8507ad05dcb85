// Runs the templates in kits/ unchanged on a sample class. Only the
// installation step is replaced, so that they use this checkout's CLI.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import { after, test } from 'node:test';
import { parse } from 'yaml';
import { zipFolder } from '../../cli/grade/zip.ts';
import { WORK } from '../../cli/progress/learner-folder.ts';
import { WORKFLOW_ENVIRONMENT } from '../harness/classroom50.ts';

/** The timeout for a hung command. It is longer than the grader's own limit of
 *  ten minutes for a verdict. */
const HANG_MS = 900_000;
const KITS = resolve('kits');
const folder = mkdtempSync(join(tmpdir(), 'clusterwright-kits-'));
after(() => rmSync(folder, { recursive: true, force: true }));

const bin = join(folder, 'bin');
put('bin/clusterwright', `#!/bin/sh
exec '${process.execPath}' '${resolve('cli', 'bin.mjs')}' "$@"
`, 0o755);

/** Writes a fake package that has only the gzip magic number. */
function putPacked(): string {
  const path = put('clusterwright-0.tgz', '');
  writeFileSync(path, Buffer.from([0x1f, 0x8b]));
  return path;
}

const WRONG = 'export const keepOne = ;\n';
put(join('ada', 'work', 'first-loop', 'keep-one.ts'), WRONG);

function put(path: string, text: string, mode = 0o644): string {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), text, { mode });
  return join(folder, path);
}

interface Played {
  readonly code: number | null;
  readonly said: string;
}

function play(
  command: readonly string[], cwd: string, env: NodeJS.ProcessEnv = {},
): Played {
  const [program = '', ...args] = command;
  const PATH = [bin, dirname(process.execPath), process.env['PATH']]
    .join(delimiter);
  const { status, stdout, stderr } = spawnSync(program, args, {
    cwd: join(folder, cwd), encoding: 'utf8', timeout: HANG_MS,
    env: { PATH, HOME: folder, ...env },
  });
  return { code: status, said: stdout + stderr };
}

interface Step {
  readonly name?: string;
  readonly run?: string;
}

/** Runs one step of a workflow, as the GitHub Actions runner would. */
function playStep(
  file: string, job: string, name: string, cwd: string,
  env: NodeJS.ProcessEnv = {},
): Played {
  const text = readFileSync(join(KITS, 'actions', file), 'utf8');
  const { jobs } = parse(text) as {
    jobs: Record<string, { steps: Step[] }>;
  };
  const run = jobs[job]!.steps.find((step) => step.name === name)!.run!;
  return play(['bash', '-e', '-c', run], cwd,
    { GITHUB_ACTIONS: 'true', ...env });
}

test('a learner\'s workflow writes beside the line that is wrong', () => {
  const summary = put('summary.md', '');
  const { code, said } = playStep('learner.yml', 'grade', 'Grade', 'ada',
    { GITHUB_STEP_SUMMARY: summary });
  assert.equal(code, 1, said);
  assert.match(said, /^::error file=work\/first-loop\/keep-one\.ts,line=1,/m);
  assert.match(readFileSync(summary, 'utf8'), /\| ada \| ✗ 0 \/ 10 \|/);
});

test('a class\'s workflow collects, judges in parts, and merges', () => {
  const git = (...args: string[]): void => {
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org',
      ...args], {
      cwd: join(folder, 'ada'), stdio: 'ignore',
      // Ignore the developer's own git settings, such as commit signing.
      env: { PATH: process.env['PATH'], HOME: folder },
    });
  };
  git('init');
  git('add', '.');
  git('commit', '-m', 'mine');
  // Save the list as a Windows editor might: UTF-16, CRLF, and no final
  // newline.
  const list = `\ufeff# 2026\r\n\r\nbob\t${join(folder, 'nowhere')}\r\n`
    + `ada ${join(folder, 'ada')}/`;
  writeFileSync(put('class/learners.txt', ''), list, 'utf16le');
  const collected = playStep('class.yml', 'judge', 'Collect', 'class');
  assert.equal(collected.code, 0, collected.said);
  assert.match(collected.said,
    /bob could not be fetched: repository .*nowhere/);
  for (const [SHARD, codeOf] of Object.entries({ 1: 0, 2: 1 })) {
    const { code, said } = playStep('class.yml', 'judge', 'Grade', 'class',
      { SHARD, CLUSTERWRIGHT_KEY: '' });
    assert.equal(code, codeOf, said);
    cpSync(join(folder, 'class', 'results'),
      join(folder, 'class', 'parts', `part-${SHARD}`), { recursive: true });
    rmSync(join(folder, 'class', 'results'), { recursive: true });
  }
  const summary = put('summary.md', '');
  const { code, said } = playStep('class.yml', 'merge', 'Merge', 'class',
    { GITHUB_STEP_SUMMARY: summary });
  assert.equal(code, 1, said);
  assert.match(said, /0 of 2 passed {3}0 of 20 points/);
  const report = readFileSync(summary, 'utf8');
  assert.match(report, /\| bob \| – \|/);
  assert.match(report, /\| bob \| first-loop \| `could not be fetched: /);
});

interface RunnerTest {
  readonly name: string;
  readonly run: string;
  readonly points: number;
}

/** Runs the tests as Classroom 50, a classroom grading tool, would. Returns the
 *  points and the names of the failed tests. */
function playTests(text: string, cwd: string): [number, string[]] {
  const env = { RUNNER_TEMP: join(folder, 'temp') };
  const all = (JSON.parse(text) as RunnerTest[]).map(({ run, ...rest }) =>
    ({ ...rest, hasPassed: play(['sh', '-c', run], cwd, env).code === 0 }));
  return [
    all.reduce((sum, each) => sum + (each.hasPassed ? each.points : 0), 0),
    all.filter(({ hasPassed }) => !hasPassed).map(({ name }) => name),
  ];
}

test('tests.json installs the grader and judges a fresh checkout', () => {
  // A fake npm that installs a link to this checkout's CLI.
  put('bin/npm', `#!/bin/sh
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin" && ln -sf '${join(bin, 'clusterwright')}' "$2/bin"
`, 0o755);
  // If a learner commits their own `clusterwright` binary, the workflow must
  // not run it.
  put('eve/node_modules/.bin/clusterwright', '#!/bin/sh\n', 0o755);
  put(join('eve', WORK, 'first-loop', 'keep-one.ts'), readFileSync(
    'exercises/01-state/first-loop/solution.ts', 'utf8'));
  const kit = readFileSync(join(KITS, 'classroom50', 'tests.json'), 'utf8');
  const checks = ['creates-when-missing', 'heals-missed-delete',
    'quiet-when-right', 'same-outcome'];
  assert.deepEqual(playTests(kit, 'eve'),
    [0, ['installed', 'judged', ...checks]]);
  const set = kit.replace('CLUSTERWRIGHT=\'\'',
    'CLUSTERWRIGHT=\'https://example.org/clusterwright.tgz\'');
  assert.deepEqual(playTests(set, 'eve'), [10, []]);
  assert.deepEqual(playTests(set, 'ada'), [0, checks]);
  rmSync(join(bin, 'npm'));
});

const hasPython = spawnSync('python3', ['--version']).status === 0;

test('autograder.py leaves the result that Classroom 50 reads', {
  skip: !hasPython,
}, () => {
  const script = put('autograder.py', readFileSync(
    join(KITS, 'classroom50', 'autograder.py'), 'utf8')
    .replace('EXERCISES = ""', 'EXERCISES = "first-loop"'));
  const { code, said } = play(['python3', script], 'ada', WORKFLOW_ENVIRONMENT);
  assert.equal(code, 0, said);
  const path = join(folder, 'ada', 'result.json');
  const result = JSON.parse(readFileSync(path, 'utf8'));
  assert.equal(result.schema, 'classroom50/result/v1');
  assert.equal(result['max-score'], 10);
  rmSync(path);
  // Outside a Classroom 50 workflow the submitter is unknown, so no result is
  // written.
  assert.equal(play(['python3', script], 'ada').code, 1);
  assert.ok(!existsSync(path));
});

test('a zip for Gradescope has all that judges an upload', () => {
  const built = play([process.execPath, join(KITS, 'gradescope', 'build.mjs'),
    'first-loop', '--reveal', 'name',
    '--package', putPacked()], '.',
  { CLUSTERWRIGHT_KEY: 'it\'s ours' });
  assert.equal(built.code, 0, built.said);
  const { files } = zipFolder(readFileSync(join(folder, 'autograder.zip')));
  for (const [name, file] of files) {
    put(`autograder/source/${name}`, Buffer.from(file.read()).toString());
  }
  put('autograder/submission/keep-one.ts', WRONG);
  const { code, said } = play(['bash', 'autograder/source/run_autograder'], '.',
    { AUTOGRADER: join(folder, 'autograder') });
  assert.equal(code, 0, said);
  const { tests } = JSON.parse(readFileSync(
    join(folder, 'autograder', 'results', 'results.json'), 'utf8'));
  assert.match(tests[0].output, /Expression expected/);
  assert.equal(spawnSync('bash', ['-n',
    join(KITS, 'gradescope', 'setup.sh')]).status, 0);
});

test('a mistake makes no zip for Gradescope', () => {
  const packed = putPacked();
  const build = (...args: string[]): string => {
    const { code, said } = play([process.execPath,
      join(KITS, 'gradescope', 'build.mjs'), ...args, '--out', 'no.zip'], '.');
    assert.equal(code, 2, said);
    assert.ok(!existsSync(join(folder, 'no.zip')));
    return said;
  };
  assert.match(build('no-such', '--package', packed),
    /^expected exercises, some of .*first-loop, .*; found "no-such"\n$/);
  assert.match(build('--package', packed), /; found none\n$/);
  assert.match(build('first-loop', 'node-tain', '--package', packed),
    /; found "node-tain"\n$/);
  assert.match(build('first-loop', '--package', packed, '--reveal', 'nothing'),
    /^--reveal: expected one of all, step, name, found "nothing"\n$/);
  assert.match(build('first-loop'), /^expected what "npm pack" made, as /);
  assert.match(build('first-loop', '--package', 'none.tgz'),
    /; none\.tgz cannot be read: ENOENT\n$/);
  assert.match(build('first-loop', '--package', put('notes.txt', 'x')),
    /notes\.txt is something else\n$/);
  assert.match(build('first-loop', '--pakage', packed), /^Unknown option/);
});
