// The subcommands for working through the exercises, with their help text.

import type { VerbTable } from './verb.ts';

export const LEARNER_VERBS: VerbTable = {
  init: {
    summary: 'set up the current folder for the exercises',
    usage: '[EXERCISE]',
    details: `
Creates the starter file of one exercise, type declarations for your editor, a
.gitignore and a README. It also adds a VS Code task that grades the open file
and marks each problem at its line. Existing files are not changed.

Arguments:
  EXERCISE  The exercise to start with. Default: the first one that you have
            not passed.`,
    run: async (args, terminal) =>
      (await import('../init.ts')).runInit(args, terminal),
  },
  list: {
    summary: 'list the exercises and your progress',
    usage: '[OPTIONS]',
    details: `
Options:
  --all   Has no effect, because every exercise is always listed.
  --json  Print the list as JSON.`,
    run: async (args, terminal) =>
      (await import('../list.ts')).runList(args, terminal),
  },
  run: {
    summary: 'grade your code for an exercise',
    usage: 'EXERCISE [OPTIONS]',
    details: `
Runs your file in work/EXERCISE/ through each of the exercise's scenarios,
with several seeds and message orders, and prints a verdict. If you have no
file yet, it is created from the starter code.

Arguments:
  EXERCISE          The exercise's name or number, such as scheduler-filter or
                    2.1.

Options:
  --file FILE       Grade this file instead. The result is not saved to your
                    progress.
  --public          Use only the seeds listed in the exercise, and skip the
                    hidden ones.
  --key KEY         Derive the hidden seeds from this key instead of the
                    default key.
  --only SCENARIO   Run only this scenario.
  --seed N          Run only with this seed.
  --ordering ORDER  Deliver simultaneous messages in this order. Copy the
                    value from a failure.
  --log             Also show what your code logged.
  --values LINE     Instead of a verdict, show the variables at this line each
                    time it ran. Choose the run with --only and --seed.
  --problems        Also print each problem as "FILE:LINE:COLUMN: error: …",
                    for editors.
  --json            Print the verdict as JSON. It is identical to the verdict
                    in the browser and in CI.

When a check fails, the verdict gives the --only, --seed and --ordering values
that repeat the failing run.`,
    run: async (args, terminal) =>
      (await import('../run.ts')).runRun(args, terminal),
  },
  watch: {
    summary: 'grade your code every time you save it',
    usage: 'EXERCISE [--key KEY]',
    details: `
Watches your file in work/EXERCISE/. If you have no file yet, it is created
from the starter code.

Arguments:
  EXERCISE   The exercise's name or number, such as scheduler-filter or 2.1.

Options:
  --key KEY  Derive the hidden seeds from this key instead of the default key.

Keys:
  h  Show a hint.
  d  Compare your file with the reference solution.
  c  Copy a link to the failure.
  r  Grade again.
  v  Show all checks.
  l  List the exercises.
  n  Go to the next exercise, once this one passes.
  q  Quit.`,
    run: async (args, terminal) =>
      (await import('../watch.ts')).runWatch(args, terminal),
  },
  hint: {
    summary: 'show a hint for the first check that failed in your last run',
    usage: 'EXERCISE [N] [--json]',
    details: `
Arguments:
  EXERCISE  The exercise's name or number, such as scheduler-filter or 2.1.
  N         Which hint to show: 1 asks a question, 2 says where to look, and 3
            gives almost the code. Default: the next one that you have not
            seen.

Options:
  --json    Print the hint as JSON.`,
    run: async (args, terminal) =>
      (await import('../hint.ts')).runHint(args, terminal),
  },
  replay: {
    summary: 'rerun a failed scenario and show its timeline',
    usage: 'LINK-OR-JSON [OPTIONS]',
    details: `
Shows the steps of your code next to those of the reference solution, around
the first wrong step. It runs the code in the link if there is any, and
otherwise your file in work/EXERCISE/.

Arguments:
  LINK-OR-JSON  A link copied from an exercise page (it contains #x=…), a JSON
                verdict, or the "replay" object from one. Pass the text
                itself, a file name, or - for standard input.

Options:
  --file FILE   Run this file instead.
  --json        Print both timelines as JSON.`,
    run: async (args, terminal) =>
      (await import('../replay.ts')).runReplay(args, terminal),
  },
  compare: {
    summary: 'compare your code with the built-in or the real component',
    usage: 'EXERCISE [OPTIONS]',
    details: `
For a scheduler exercise, such as scheduler-filter, this compares your
decisions with tables recorded from kube-scheduler 1.36. A table holds a set
of nodes, a sequence of Pods, and the decision for each Pod. If several nodes
are equally good, any of them counts as correct.

Some other exercises, such as mvcc-store, can run side by side. One scenario
runs once with your component and once with the simulator's own, and you see
every step of both runs.

Arguments:
  EXERCISE      The exercise's name or number, such as scheduler-filter or
                2.1.

Options:
  --table NAME  Use only this table, such as t05, and list every Pod whose
                result differs.
  --file FILE   Use this file instead of yours in work/EXERCISE/.
  --json        Print each table's differences, or both runs, as JSON.`,
    run: async (args, terminal) =>
      (await import('../compare.ts')).runCompare(args, terminal),
  },
  solution: {
    summary: 'compare your code with the reference solution',
    usage: 'EXERCISE [OPTIONS]',
    details: `
Prints a diff from your file to the solution, once you have passed.

Arguments:
  EXERCISE  The exercise's name or number, such as scheduler-filter or 2.1.

Options:
  --anyway  Show the diff even if you have not passed yet.
  --json    Print the diff as JSON.`,
    run: async (args, terminal) =>
      (await import('../solution.ts')).runSolution(args, terminal),
  },
  reset: {
    summary: 'start an exercise again from the starter code',
    usage: 'EXERCISE [OPTIONS]',
    details: `
Your current file is kept as a backup in the same folder.

Arguments:
  EXERCISE  The exercise's name or number, such as scheduler-filter or 2.1.

Options:
  --mine    For an exercise that continues an earlier one: build on your own
            code for the earlier exercise, instead of on the reference
            solution.
  --json    Print the paths of the new file and the backup as JSON.`,
    run: async (args, terminal) =>
      (await import('../reset.ts')).runReset(args, terminal),
  },
  versions: {
    summary: 'list, compare or restore earlier versions of your code',
    usage: 'EXERCISE [N] [OPTIONS]',
    details: `
A version is saved whenever your file is graded, and before reset or import
replaces it. Versions are plain files in work/EXERCISE/.versions. The last 30
are kept, plus the last one of each earlier day.

Arguments:
  EXERCISE   The exercise's name or number, such as scheduler-filter or 2.1.
  N          Show a diff from this version to your file; 1 is the newest.
             Without N, the versions are listed.

Options:
  --restore  Replace your file with version N. The current text is saved as a
             version first.
  --json     Print the list, or version N, as JSON.`,
    run: async (args, terminal) =>
      (await import('../versions.ts')).runVersions(args, terminal),
  },
  export: {
    summary: 'save your code and results to a progress file',
    usage: '[FILE]',
    details: `
You can load the file on another computer with "clusterwright import", or in
the browser on the course site.

Arguments:
  FILE  Where to write, or - for standard output. An existing file is never
        overwritten. Default: clusterwright-progress.json.`,
    run: async (args, terminal) =>
      (await import('../export.ts')).runExport(args, terminal),
  },
  import: {
    summary: 'load code and results from a progress file',
    usage: 'FILE [--json]',
    details: `
For each exercise, the newer code and the better result win. The older code is
saved; see "clusterwright versions".

Arguments:
  FILE    A file from "clusterwright export" or from the course site, of at
          most 50 MB, or - for standard input.

Options:
  --json  Print what changed as JSON.`,
    run: async (args, terminal) =>
      (await import('../import.ts')).runImport(args, terminal),
  },
  doctor: {
    summary: 'check that this computer can run the exercises',
    usage: '[--json]',
    details: `
Reports anything that is missing, and how to fix it.

Options:
  --json  Print the findings as JSON.`,
    run: async (args, terminal) =>
      (await import('../doctor.ts')).runDoctor(args, terminal),
  },
};
