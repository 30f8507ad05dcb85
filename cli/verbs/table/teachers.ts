// The subcommands for running a class, with their help text.

import type { VerbTable } from './verb.ts';

export const TEACHER_VERBS: VerbTable = {
  collect: {
    summary: 'clone the Git repositories of a class',
    usage: 'LIST DIR',
    details: `
Arguments:
  LIST  A text file with one learner per line: a name and the URL of a
        repository. It can also be a spreadsheet saved as CSV or TSV, whose
        columns are chosen by their headings.
  DIR   Gets one folder per learner, ready for "clusterwright grade". Existing
        folders are not changed, so you can repeat the command after a
        failure.

Exit codes:
  0  Every repository was fetched.
  1  A learner has no URL, or a repository could not be fetched. When you
     grade the class, that learner gets a row with the reason.`,
    run: async (args, terminal) =>
      (await import('../collect.ts')).runCollect(args, terminal),
  },
  grade: {
    summary: 'grade the submissions of a class',
    usage: 'DIR [OPTIONS]',
    details: `
Each submission is graded in isolation. A learner who submitted nothing still
gets a row in the results.

Arguments:
  DIR                One folder per learner, a download from Canvas, Moodle,
                     Blackboard or Brightspace, or the work of a single
                     learner. A learner's folder can hold EXERCISE/FILE.ts, a
                     clone with a work folder, a progress file from the site,
                     or a zip of any of these.

Options:
  --out DIR          Write the results here: grades.json, junit.xml,
                     grades.csv, report.md, each verdict with its timeline,
                     and feedback for each learner in learners/. Verdicts are
                     saved as they arrive, so an interrupted run continues
                     where it stopped.
  --reporter NAME,…  The output formats: list (the default), json, junit, csv,
                     markdown, tap, ctrf, github, gradescope, exercism,
                     classroom50, classroom50-list, classroom50-tests or
                     prairielearn. A single format needs no --out.
  --json             Short for --reporter json.
  --exercise NAME,…  Grade only these exercises. Default: every exercise that
                     any learner submitted.
  --key KEY          Derive the hidden seeds from the class's secret key.
                     These seeds, and the details of failures on them, stay
                     hidden from learners. It is safer to set
                     CLUSTERWRIGHT_KEY in the environment.
  --reveal LEVEL     How much to show about a failed check: all (the default),
                     step (the first wrong step) or name (only its name).
  --full             Also show failures on hidden seeds, for the teacher's
                     use.
  --shard I/N        Grade only one part of the class; 2/5 is the second of
                     five. Combine the parts with "clusterwright merge".
  --again            Also regrade submissions that have a verdict in --out.
  --here             Grade without a browser. The installed package always
                     does this. The verdicts are the same.
  --site DIR         Grade with this built course site instead of building
                     one.

Exit codes:
  0  Every submission passed.
  1  At least one submission did not pass.
  2  At least one submission could not be graded.`,
    run: async (args, terminal) =>
      (await import('../grade.ts')).runGrade(args, terminal),
  },
  merge: {
    summary: 'combine the results of a class that was graded in shards',
    usage: 'DIR… [OPTIONS]',
    details: `
A submission without a verdict gets a row that says so, and the exit code is
then 2.

Arguments:
  DIR                A folder written by "clusterwright grade --out", or a
                     folder of such folders.

Options:
  --out DIR          Write the combined results here.
  --reporter NAME,…  The output formats; see "clusterwright grade --help".
  --json             Short for --reporter json.`,
    run: async (args, terminal) =>
      (await import('../merge.ts')).runMerge(args, terminal),
  },
  new: {
    summary: 'create an exercise of your own',
    usage: 'exercise NAME [--from EXERCISE] [--in DIR]',
    details: `
Creates a small working exercise from a template, for you to edit. Then set the
environment variable CLUSTERWRIGHT_EXERCISES to your folder, so that check,
run, watch, list and grade find the exercises in it. Test each change with
"clusterwright check NAME".

Arguments:
  NAME             Lowercase words joined by hyphens.

Options:
  --from EXERCISE  Copy this exercise instead of the template.
  --in DIR         The folder for your exercises, outside this project.
                   Default: CLUSTERWRIGHT_EXERCISES if it is set, or else the
                   current folder.`,
    run: async (args, terminal) =>
      (await import('../new.ts')).runNew(args, terminal),
  },
};
