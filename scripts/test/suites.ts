// The Node test files, grouped into suites. The files of a suite share one
// process. A new test file belongs to the suite of its folder, so it needs an
// entry here only if it is slow or reads data that its suite does not list.
import { filesAt, isWithin } from './files.ts';
import type { References } from './files.ts';
import type { Phase } from './scheduler.ts';

export interface Suite {
  readonly title: string;
  /** Files and folders. A file belongs to the first suite that names it. */
  readonly tests: readonly string[];
  /** What the tests read, or start as a process, without importing it. */
  readonly reads?: readonly string[];
  /** Source whose closest tests these are, although they do not mirror it. */
  readonly covers?: readonly string[];
  /** By default `npm test` always runs a suite. It runs a file of a keyed suite
   *  when that file's inputs have changed, and leaves a long suite out. */
  readonly tier?: 'keyed' | 'long';
  readonly phase?: Phase;
}

const RUNNER = ['cli', 'grader'];
const REALM_CODE = ['engine', 'grader', 'exercises', 'examples'];

function testsIn(folder: string, ...names: string[]): string[] {
  return names.map((name) => `tests/${folder}/${name}.test.ts`);
}

function unit(folder: string, ...reads: string[]): Suite {
  const path = `tests/unit/${folder}`;
  return { title: path, tests: [path], reads };
}

/** Checks every file of the project, so every change reaches it. */
export const TIDY: Suite =
  { title: 'tests/tidy', tests: ['tests/tidy'], phase: 'tidy' };

export const REAL_KUBECTL: Suite = {
  title: 'tests with a real kubectl', tier: 'long', reads: RUNNER,
  tests: testsIn('clients', 'kubectl-tutorials', 'kubectl-streams',
    'kubectl-output-parity'),
};

/** Suites that name single files. They take them out of the folders' suites. */
const SPECIAL: readonly Suite[] = [
  {
    title: 'tests/tidy, with the compiler', phase: 'tidy',
    tests: testsIn('tidy', 'budgets', 'calls', 'field-reads', 'near-misses'),
    reads: [...REALM_CODE, 'package.json'],
  },
  REAL_KUBECTL,
  {
    title: 'slow tests of the grader', tier: 'keyed', reads: ['grader'],
    tests: [
      ...testsIn('unit/grader', 'scheduler-parity/compare', 'earlier',
        'parallel-grading', 'partial-credit', 'first-wrong-step', 'grown-file',
        'monotonic-scoring', 'kubelet-witnesses', 'locate-line',
        'unearned-points'),
      ...testsIn('unit/exercises', 'raft-election'),
    ],
  },
  {
    title: 'slow tests of attach', tier: 'keyed', reads: RUNNER,
    tests: testsIn('unit/cli/attach', 'attached-kubelet', 'attached-run',
      'attached-scheduler', 'hostile-file', 'kubeconfigs', 'kubelet-outage',
      'lease-holder', 'api-server-outage', 'verb'),
  },
  {
    title: 'slow tests of the runner', tier: 'keyed',
    reads: [...RUNNER, 'kits', 'exercises/template'],
    tests: [
      ...testsIn('unit/cli', 'cluster/command', 'progress/editor-files',
        'property-testing'),
      ...testsIn('cli', 'bytes', 'encodings', 'grade-resume', 'classroom-kits',
        'custom-exercises', 'watch'),
    ],
  },
  {
    title: 'transcripts of the runner', tier: 'keyed',
    tests: testsIn('cli', 'transcripts'),
    covers: ['cli/verbs', 'cli/terminal', 'cli/progress', 'tests/cli'],
    reads: [...RUNNER, 'content', 'exercises', 'recordings', 'tests/cli'],
  },
  {
    title: 'slow tests of the sandbox', tier: 'keyed',
    tests: [
      ...testsIn('hostile', 'engines', 'exercises', 'families', 'hostile'),
      ...testsIn('unit/cli/sandbox', 'child-sandbox'),
    ],
    reads: ['grader', 'cli/sandbox', 'engine/kernel', 'tests/hostile'],
  },
  {
    title: 'slow tests of the site', tier: 'keyed',
    tests: testsIn('unit/site', 'cluster/new-cluster', 'pass-demo/shop-run'),
    reads: ['exercises', 'grader'],
  },
  {
    title: 'the installed package', tier: 'keyed', tests: ['tests/package'],
    reads: [
      ...RUNNER, 'docs/library.md', 'package.json', 'scripts/package.mjs',
      'engine/index.ts', 'engine/realm.ts',
    ],
  },
];

const FOLDERS: readonly Suite[] = [
  TIDY,
  {
    title: 'goldens and recordings',
    tests: ['tests/timelines', 'tests/tutorials', 'tests/parity'],
    reads: ['tests/timelines', 'tests/tutorials', 'recordings'],
  },
  unit('control-plane', 'recordings'),
  {
    title: 'tests/unit, rest of the engine',
    tests: [
      'kernel', 'machinery', 'cluster', 'node', 'addons', 'world', 'timeline',
    ].map((folder) => `tests/unit/${folder}`),
    reads: ['recordings'],
  },
  unit('kubectl', 'recordings', 'tests/tutorials'),
  unit('grader', 'recordings'),
  unit('exercises', 'recordings'),
  unit('cli', 'content', 'exercises', 'recordings'),
  unit('site', 'exercises', 'content', 'site/styles'),
  unit('scripts', 'scripts'),
  {
    title: 'tests/content', tests: ['tests/content'],
    reads: ['content', 'docs', 'examples', 'exercises', 'recordings'],
  },
  { title: 'tests/properties', tests: ['tests/properties'] },
  { title: 'other tests', tests: ['tests'] },
];

export interface TestFile {
  readonly path: string;
  readonly suite: Suite;
}

/** Suites in the order in which they run. */
export const SUITES: readonly Suite[] = [...FOLDERS, ...SPECIAL];

export function nodeTestFiles(): TestFile[] {
  const suites = [...SPECIAL, ...FOLDERS];
  return filesAt('tests')
    .filter((path) => path.endsWith('.test.ts'))
    .filter((path) => !isWithin(path, ['tests/browser']))
    .map((path) => (
      { path, suite: suites.find(({ tests }) => isWithin(path, tests))! }));
}

/**
 * What a keyed test file depends on. Nearly every test loads the whole engine,
 * so including it would rerun them all after any change there. The key has the
 * engine files that the other inputs import directly, and the goldens, which
 * change when the engine's behavior does.
 */
export function testInputs(
  { path, suite }: TestFile, references: References,
): string[] {
  const outsideEngine = [...references
    .closure([path], (each) => !isWithin(each, ['engine']))];
  return [
    path, ...outsideEngine.flatMap((each) => references.of(each)),
    ...suite.reads ?? [], 'tests/timelines', 'package-lock.json',
  ];
}
