// Says what the learner's scheduler.ts can do in each exercise that it grows
// through, by the names of kube-scheduler's plugins.

export interface Abilities {
  readonly filters: readonly string[];
  /** Empty: any node will do that may take the Pod. */
  readonly scores: readonly string[];
  readonly evicts: boolean;
}

const FILTERS = [
  'NodeUnschedulable', 'TaintToleration', 'NodeAffinity', 'NodePorts',
  'NodeResourcesFit',
];
/** Leaves out PodTopologySpread: the learner's spreads the Pods of a
 *  controller, and no Pod of the tables has one. */
const SCORES = ['TaintToleration', 'NodeAffinity', 'NodeResourcesFit'];

export const ABILITIES: Readonly<Record<string, Abilities>> = {
  'scheduler-filter': { filters: FILTERS, scores: [], evicts: false },
  'scheduler-score': { filters: FILTERS, scores: SCORES, evicts: false },
  'scheduler-queue': { filters: FILTERS, scores: SCORES, evicts: false },
  'scheduler-preempt': { filters: FILTERS, scores: SCORES, evicts: true },
};
