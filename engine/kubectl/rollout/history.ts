// kubectl rollout history: lists revisions and their change causes.
// Upstream: kubectl/pkg/cmd/rollout/rollout_history.go. The behavior matches
// kubectl's.

import type { Process } from '../../kernel/process.ts';
import { flagOf } from '../arguments.ts';
import { writeTemplate } from '../describe/pods.ts';
import { TabWriter } from '../describe/tab-writer.ts';
import { Report } from '../dry-run.ts';
import { UsageError } from '../errors.ts';
import { wholeNumber } from '../flag-values.ts';
import { OUTPUT } from '../flags.ts';
import type { Invocation, Verb } from '../invocation.ts';
import { label } from '../targets.ts';
import { revisionsOf } from './revisions.ts';
import type { Revision } from './revisions.ts';
import { COMMON, eachWorkload } from './workloads.ts';

const CHANGE_CAUSE = 'kubernetes.io/change-cause';
/** The width of the first column: 'REVISION' plus two spaces. */
const NUMBER_WIDTH = 10;

export const history: Verb = {
  about: 'Lists the revisions of a workload, or describes one.',
  usage: 'TYPE NAME [--revision=NUMBER]',
  flags: {
    ...COMMON,
    output: OUTPUT,
    revision: { byDefault: '0', help: 'The revision whose template is shown.' },
  },
  examples: [
    'kubectl rollout history deployment/web',
    'kubectl rollout history deployment/web --revision=3',
  ],
  run,
};

function* run(invocation: Invocation): Process<number> {
  const { args, client, say } = invocation;
  const wanted = wholeNumber(args, 'revision', 0);
  if (wanted < 0) {
    throw new UsageError(`revision must be a positive integer: ${wanted}`);
  }
  const report = flagOf(args, 'output')
    ? new Report(invocation, 'one by one') : undefined;
  return yield* eachWorkload(invocation, {
    refusal: ({ resource }) => `no history viewer has been implemented for "${
      resource.kind}${resource.group === '' ? '' : `.${resource.group}`}"`,
    *act(target) {
      const owner = yield* client.resource(target.resource).get(target.key);
      const revisions = yield* revisionsOf(invocation, owner);
      if (report !== undefined) {
        const shown = wanted > 0 ? [revisionIn(revisions, wanted)] : revisions;
        for (const { kept: { resource, object } } of shown) {
          report.add(resource, object, '');
        }
      } else if (wanted > 0 && revisions.length > 0) {
        const lines = templateLines(revisionIn(revisions, wanted));
        [`${label(target)} with revision #${wanted}`, ...lines].forEach(say);
      } else {
        [`${label(target)} `, ...tableOf(revisions)].forEach(say);
      }
    },
  });
}

function revisionIn(revisions: readonly Revision[], wanted: number): Revision {
  const found = revisions.find(({ number }) => number === wanted);
  if (found !== undefined) return found;
  throw new UsageError('unable to find the specified revision');
}

function tableOf(revisions: readonly Revision[]): readonly string[] {
  if (revisions.length === 0) return ['No rollout history found.'];
  const rows = revisions.map(({ number, annotations }) =>
    `${String(number).padEnd(NUMBER_WIDTH)}${
      annotations[CHANGE_CAUSE] || '<none>'}`);
  return ['REVISION  CHANGE-CAUSE', ...rows, ''];
}

/** Describes a revision's Pod template, followed by a blank line. */
function templateLines({ annotations, template }: Revision): readonly string[] {
  const cause = annotations[CHANGE_CAUSE];
  const metadata = cause === undefined ? template.metadata : {
    ...template.metadata,
    annotations: { ...template.metadata?.annotations, [CHANGE_CAUSE]: cause },
  };
  const sheet = new TabWriter();
  writeTemplate(sheet, { ...template, ...(metadata && { metadata }) });
  return [...sheet.tabbed(), ''];
}
