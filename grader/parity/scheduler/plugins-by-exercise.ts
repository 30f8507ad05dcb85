// Lists the kube-scheduler plugins that the learner's scheduler.ts implements
// at each stage of the scheduler exercises.

export interface Abilities {
  readonly filters: readonly string[];
  /** The score plugins. If empty, any feasible node is a correct choice. */
  readonly scores: readonly string[];
  readonly evicts: boolean;
}

const FILTERS = [
  'NodeUnschedulable', 'TaintToleration', 'NodeAffinity', 'NodePorts',
  'NodeResourcesFit',
];
/** The score plugins to compare. PodTopologySpread is omitted, because the
 *  learner's version spreads the Pods of a controller, and no recorded Pod has
 *  a controller. */
const SCORES = ['TaintToleration', 'NodeAffinity', 'NodeResourcesFit'];

export const ABILITIES: Readonly<Record<string, Abilities>> = {
  'scheduler-filter': { filters: FILTERS, scores: [], evicts: false },
  'scheduler-score': { filters: FILTERS, scores: SCORES, evicts: false },
  'scheduler-queue': { filters: FILTERS, scores: SCORES, evicts: false },
  'scheduler-preempt': { filters: FILTERS, scores: SCORES, evicts: true },
};
