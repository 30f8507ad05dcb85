// Converts a request's trace to a route that can be drawn. The route lists the
// stops (stations) that the request passes and, at each fork, the endpoints
// that the request could have gone to.
import type {
  TraceChoice, TraceDamage, TraceStep, TraceTarget,
} from '../../../engine/index.ts';

export interface Station {
  /** The kind of stop. 'client' is an external user. 'sign' is a proxy rule or
   *  an established connection. 'machine' is a node without further detail.
   *  'more' stands for omitted stops. */
  kind: 'client' | 'sign' | 'pod' | 'machine' | 'more';
  /** The label: the name of the client, Pod or rule. */
  name: string;
  node?: string;
  damage?: TraceDamage;
  /** At a fork, the fraction of connections that the proxy rule sends to this
   *  endpoint. */
  share?: number;
  /** The 1-based numbers of the trace steps that happen at this stop. */
  readonly numbers: number[];
  isFatal?: boolean;
}

/** One position along a traced request's route. It holds a single stop, or
 *  alternatives such as a Service's endpoints, of which the request passes
 *  through at most one. */
export interface Stage {
  readonly stations: readonly Station[];
  readonly taken?: Station;
  /** How the endpoint was chosen. Only set at a fork. */
  readonly by?: TraceChoice['by'];
}

export interface RouteLimits {
  readonly stages: number;
  /** The most alternatives, such as a Service's endpoints, to draw side by side
   *  in a request's route. */
  readonly abreast: number;
}

function podName(key: string): string {
  return key.replace(/^default\//, '');
}

function alone(station: Station): Stage {
  return { stations: [station], taken: station };
}

function targetStation(
  { address, share, node, pod, damage }: TraceTarget,
): Station {
  return {
    kind: 'pod', name: podName(pod ?? address), node, damage, share,
    numbers: [],
  };
}

/** Builds the point in a request's route where one of a Service's endpoints is
 *  chosen. It shows that endpoint and its neighbors, at most `abreast` entries
 *  in all, and summarizes the rest as a count. */
function fork({ by, targets, chosen }: TraceChoice, abreast: number): Stage {
  const all = targets.map(targetStation);
  const taken = all[chosen ?? -1];
  if (all.length <= abreast) return { stations: all, taken, by };
  const first = Math.max(0, (chosen ?? 0) - abreast + 2);
  const shown = all.splice(first, abreast - 1);
  const more: Station = {
    kind: 'more', name: `${all.length} more`, numbers: [],
    share: all.reduce((sum, { share = 0 }) => sum + share, 0),
  };
  return { stations: [...shown, more], taken, by };
}

/** Returns the stop for a trace step. A step of an unknown kind is drawn as its
 *  Pod or node. */
function stationOf({ hop, node, pod, rule, damage }: TraceStep): Station {
  const place = { node, damage, numbers: [] };
  if (rule !== undefined) return { ...place, kind: 'sign', name: rule };
  // Omit an established connection's target Pod, which may be on another node.
  if (hop === 'stands') return { node, numbers: [], kind: 'sign', name: '' };
  return pod === undefined ? { ...place, kind: 'machine', name: '' }
    : { ...place, kind: 'pod', name: podName(pod) };
}

/** Returns the stop at which a trace step happens. If the request has moved on
 *  to a new stop, appends that stop to `stages`. */
function visit(stages: Stage[], here: Station, step: TraceStep): Station {
  const next = stationOf(step);
  const isThere = next.node === undefined || next.node === here.node;
  const isSame = next.kind === 'machine' ? isThere
    : next.kind === 'pod' && here.kind === 'pod' && next.name === here.name;
  if (isSame) {
    here.damage = next.damage ?? here.damage;
    return here;
  }
  if (isThere && here.kind === 'machine') {
    return Object.assign(here, next, { numbers: here.numbers });
  }
  stages.push(alone(next));
  return next;
}

/** Shortens a request's route to at most `max` stages, by collapsing those
 *  right after the client into one placeholder. */
function folded(stages: Stage[], max: number): readonly Stage[] {
  if (stages.length <= max) return stages;
  const numbers = stages.splice(1, stages.length - max + 1)
    .flatMap(({ taken }) => taken?.numbers ?? []);
  return stages.toSpliced(1, 0, alone({
    kind: 'more', name: `${numbers.length} steps`, numbers,
  }));
}

/** Returns the route of a request's last attempt. */
export function routeOf(
  client: string, steps: readonly TraceStep[], limits: RouteLimits,
): readonly Stage[] {
  const begin = steps.findLastIndex(({ hop }) => hop === 'retries') + 1;
  const first = steps[begin];
  let here: Station = first?.pod === undefined
    ? { kind: 'client', name: client, numbers: [] } : stationOf(first);
  const stages = [alone(here)];
  for (const [place, step] of steps.entries()) {
    if (place < begin) continue;
    if (step.choice === undefined) here = visit(stages, here, step);
    here.numbers.push(place + 1);
    here.isFatal ||= step.isFatal;
    if (step.choice === undefined || step.choice.targets.length === 0) continue;
    const stage = fork(step.choice, limits.abreast);
    stages.push(stage);
    here = stage.taken ?? here;
  }
  return folded(stages, limits.stages);
}
