// All verbs, grouped by audience, and the help that is printed for them.

import { CLUSTER_VERBS } from './verbs/table/cluster-tools.ts';
import { LEARNER_VERBS } from './verbs/table/learners.ts';
import { MAINTAINER_VERBS } from './verbs/table/maintainers.ts';
import { TEACHER_VERBS } from './verbs/table/teachers.ts';
import type { VerbTable } from './verbs/table/verb.ts';

const GROUPS: Readonly<Record<string, VerbTable>> = {
  'For learners': LEARNER_VERBS,
  'For teachers': TEACHER_VERBS,
  'Cluster tools': CLUSTER_VERBS,
  'For maintainers and exercise authors': MAINTAINER_VERBS,
};

export const VERBS: VerbTable = Object.fromEntries(
  Object.values(GROUPS).flatMap((verbs) => Object.entries(verbs)),
);

const INTRODUCTION = `Usage: clusterwright VERB [ARGUMENTS]

Learn Kubernetes by building its control plane. To start on the first exercise,
run "npx clusterwright watch first-loop".`;

const CLOSING = `Run "clusterwright VERB --help" for the options of a verb, or
"clusterwright --version" for the version.

Exit codes:
  0  The command succeeded, or every check passed.
  1  A check failed.
  2  The command line is wrong, or the command could not finish.`;

export function helpText(): string {
  const width = Math.max(...Object.keys(VERBS).map(({ length }) => length));
  const groups = Object.entries(GROUPS).map(([title, verbs]) => [
    `${title}:`,
    ...Object.entries(verbs).map(([name, { summary }]) =>
      `  ${name.padEnd(width)}  ${summary}`),
  ].join('\n'));
  return [INTRODUCTION, ...groups, CLOSING].join('\n\n');
}

export function verbHelp(name: string): string {
  const { summary, usage, details } = VERBS[name]!;
  const sentence = summary.charAt(0).toUpperCase() + summary.slice(1);
  return [
    `Usage: clusterwright ${name} ${usage}`, `${sentence}.`, details.trim(),
  ].join('\n\n');
}
