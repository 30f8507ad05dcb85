// Captions for preemption, covering both the victims and the Pod that waits for
// their resources.
import { conditionOf, isTerminating } from '../../../engine/index.ts';
import type { EntryOf, v1 } from '../../../engine/index.ts';
import type { Captions } from './figure-data.ts';

/** Returns true if the scheduler has preempted this Pod. */
function leavesForAnother(pod: v1.Pod): boolean {
  const target = conditionOf(pod, 'DisruptionTarget');
  return target?.status === 'True' && target.reason === 'PreemptionByScheduler';
}

/** Returns the caption for a scheduler's write to a preempted or nominated Pod,
 *  or undefined for any other write. */
export function preemptionTelling(
  { before, after, by, verb, subresource, resource }: EntryOf<'stored'>,
  name: string,
): Captions | undefined {
  if (resource !== 'pods' || !by.startsWith('kube-scheduler')
    || !before || !after
    || subresource === 'binding') return undefined;
  const [was, pod] = [before as v1.Pod, after as v1.Pod];
  if (verb === 'delete') {
    if (!leavesForAnother(pod) || isTerminating(was)) return undefined;
    return endAsked(pod, name);
  }
  if (leavesForAnother(pod) && !leavesForAnother(was)) {
    return {
      travel: 'writes', sheet: `${name} has to leave`,
      says: `*${name}* has to leave *${pod.spec.nodeName}*: a more important `
        + 'Pod needs its room.',
      because: 'The scheduler gives room to the higher priority.',
      doing: `makes ${name} leave`,
    };
  }
  const { nominatedNodeName: node } = pod.status;
  return node === was.status.nominatedNodeName ? undefined
    : nominated(pod, name, node);
}

function endAsked({ metadata }: v1.Pod, name: string): Captions {
  const { deletionGracePeriodSeconds: grace = 0 } = metadata as {
    readonly deletionGracePeriodSeconds?: number;
  };
  return {
    travel: 'writes', sheet: `${name} has to end`,
    says: `*${name}* has to end, and has ${grace} s for it.`,
    because: 'Its room is kept for a more important Pod.',
    doing: `wants ${name} to end`,
  };
}

function nominated(
  pod: v1.Pod, name: string, node: string | undefined,
): Captions {
  if (node === undefined) {
    return {
      travel: 'writes', sheet: `no room for ${name} after all`,
      says: `No node keeps room for *${name}* any more.`,
      because: 'It waits like others that have no node.',
      doing: `gives up ${name}'s room`,
    };
  }
  const isRefused = conditionOf(pod, 'PodScheduled')?.status === 'False';
  return {
    travel: 'writes', sheet: `${name} waits for ${node}`,
    says: isRefused
      ? `No node has room for *${name}*, so others have to leave *${node}*.`
      : `*${name}* will go to *${node}*, and waits a little.`,
    because: isRefused
      ? 'They are less important. The room that they leave is kept for it.'
      : 'Its room is kept. Something else that it needs is not there yet.',
    doing: isRefused ? 'makes room' : 'keeps its room',
  };
}
