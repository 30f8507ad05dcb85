// One Pod's way through filters and scores to a node, or to the reason why
// there is none.
// Upstream: pkg/scheduler/schedule_one.go (schedulePod). Different: ties are
// broken by the seed; upstream takes the first of a list in random order.

import type { Random } from '../../kernel/random.ts';
import { message, NO_NODES, refusal } from './diagnosis.ts';
import { Filters } from './filter.ts';
import type {
  FilterCycle, FilterPlugin, NodeFilter, PostFilterResult, Profile, Rejection,
  Snapshot,
} from './framework.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';
import { Scores, totals } from './score.ts';
import type { PluginScores } from './score.ts';
import { withExpected } from './what-if-snapshot.ts';

export type Decision = Placed | Refused;
export interface Placed {
  readonly nodeName: string;
  readonly feasible: readonly NodeInfo[];
  /** Empty if there was only one node to take. */
  readonly scores: readonly PluginScores[];
}
export interface Refused {
  readonly nodeName?: undefined;
  readonly message: string;
  /** Who said no anywhere; their hints decide when to try again. */
  readonly plugins: ReadonlySet<string>;
  /** Node on which the Pod is expected once others have left; null: none any
   *  more; absent: as before. */
  readonly nominatedNodeName?: string | null;
}

export class SchedulingCycle {
  readonly #profile: Profile;
  readonly #preFilters: readonly FilterPlugin[];
  readonly #filters: Filters;
  readonly #scores: Scores;
  readonly #random: Random;
  /** Where the next search begins, so that in a large cluster the sample
   *  moves on. */
  #start = 0;

  constructor(profile: Profile, random: Random) {
    this.#profile = profile;
    this.#preFilters = profile.filters.filter(({ preFilter }) =>
      preFilter !== undefined);
    this.#filters = new Filters(profile.filters);
    this.#scores = new Scores(profile.scores);
    this.#random = random;
  }

  run(pod: PodInfo, snapshot: Snapshot): Decision {
    const { nodes } = snapshot;
    if (nodes.length === 0) {
      return {
        message: NO_NODES, plugins: new Set(), nominatedNodeName: null,
      };
    }
    for (const plugin of this.#preFilters) {
      const reason = plugin.preFilter!(pod);
      if (reason === undefined) continue;
      return {
        message: refusal(nodes.length, reason),
        plugins: new Set([plugin.name]),
      };
    }
    const rejections = new Map<NodeInfo, Rejection>();
    const feasible = this.#find(pod, snapshot, rejections);
    const [only] = feasible;
    if (only === undefined) return this.#refuse(pod, snapshot, rejections);
    if (feasible.length === 1) {
      return { nodeName: only.name, feasible, scores: [] };
    }
    const scores = this.#scores.run(pod, snapshot, feasible);
    const best = this.#best(totals(scores, feasible.length), pod);
    return { nodeName: feasible[best]!.name, feasible, scores };
  }

  #find(
    pod: PodInfo,
    snapshot: Snapshot,
    rejections: Map<NodeInfo, Rejection>,
  ): readonly NodeInfo[] {
    const { nodes, nominations } = snapshot;
    const check = this.#check(pod, snapshot);
    // Room was made for it there.
    const nominated = nominations?.of(pod);
    const expected = nominated === undefined ? undefined
      : nodes.find(({ name }) => name === nominated);
    if (expected !== undefined && check(expected) === undefined) {
      return [expected];
    }
    const wanted =
      sampleSize(nodes.length, this.#profile.percentageOfNodesToScore);
    const feasible: NodeInfo[] = [];
    let looked = 0;
    while (looked < nodes.length && feasible.length < wanted) {
      const node = nodes[(this.#start + looked) % nodes.length]!;
      const rejection = check(node);
      if (rejection === undefined) feasible.push(node);
      else rejections.set(node, rejection);
      looked += 1;
    }
    this.#start = (this.#start + looked) % nodes.length;
    return feasible;
  }

  /** Runs the filters as one. A node has to have room also for Pods that are
   *  expected there and are no less important. */
  #check(pod: PodInfo, snapshot: Snapshot): NodeFilter {
    const check = this.#filters.begin(pod, snapshot);
    if (snapshot.nominations?.isEmpty !== false) return check;
    return (node) => {
      const then = withExpected(snapshot, node, pod);
      if (then === undefined) return check(node);
      return this.#filters.begin(pod, then.snapshot)(then.node) ?? check(node);
    };
  }

  #refuse(
    pod: PodInfo,
    snapshot: Snapshot,
    rejections: ReadonlyMap<NodeInfo, Rejection>,
  ): Refused {
    const text = message(snapshot.nodes.length, rejections.values());
    const plugins = new Set([...rejections.values()]
      .map(({ plugin }) => plugin));
    const { texts, ...nominated } = this.#postFilter(pod, rejections, {
      snapshot,
      check: (one, node, other) => this.#check(one, other)(node),
    });
    const tail = texts.join(', ');
    return {
      message: tail === '' ? text : `${text} ${tail}`, plugins, ...nominated,
    };
  }

  #postFilter(
    pod: PodInfo,
    rejections: ReadonlyMap<NodeInfo, Rejection>,
    cycle: FilterCycle,
  ): { readonly texts: readonly string[] }
    & Pick<PostFilterResult, 'nominatedNodeName'> {
    const texts: string[] = [];
    let last: Pick<PostFilterResult, 'nominatedNodeName'> = {};
    for (const plugin of this.#profile.postFilters) {
      const { message: said, ...nominated } =
        plugin.postFilter(pod, rejections, cycle);
      if (said === undefined) return { texts: [], ...nominated };
      if (said !== '') texts.push(said);
      last = { ...last, ...nominated };
    }
    return { texts, ...last };
  }

  /** The place of the highest total; among equals the Pod's luck decides. */
  #best(sums: readonly number[], { uid }: PodInfo): number {
    let most = -Infinity;
    let equals: number[] = [];
    for (let i = 0; i < sums.length; i += 1) {
      const sum = sums[i]!;
      if (sum > most) {
        most = sum;
        equals = [i];
      } else if (sum === most) equals.push(i);
    }
    if (equals.length === 1) return equals[0]!;
    return equals[this.#random.fork(uid).integer(0, equals.length - 1)]!;
  }
}

const SAMPLE_LEAST = 100;
const PERCENT_LEAST = 5;

/** Says how many feasible nodes are enough: all in small clusters, then the
 *  asked share, or one that falls from 50 % to 5 %. */
export function sampleSize(nodeCount: number, asked = 0): number {
  if (nodeCount < SAMPLE_LEAST) return nodeCount;
  const percent = asked > 0 ? asked
    : Math.max(PERCENT_LEAST, 50 - Math.trunc(nodeCount / 125));
  return Math.min(nodeCount,
    Math.max(SAMPLE_LEAST, Math.trunc(nodeCount * percent / 100)));
}
