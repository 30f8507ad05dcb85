// Turns the steps of a trace into what a picture shows: the stations through
// which a request goes, and at a fork the endpoints that it might have gone to.
import type {
  TraceChoice, TraceDamage, TraceStep, TraceTarget,
} from '../../../engine/index.ts';

export interface Station {
  /** 'client': somebody outside. 'sign': a rule, or a connection that stands.
   *  'machine': a node, and nothing in it. 'more': what has no room. */
  kind: 'client' | 'sign' | 'pod' | 'machine' | 'more';
  /** Words on it: a client's, a Pod's or a rule's name. */
  name: string;
  node?: string;
  damage?: TraceDamage;
  /** Share of the rule's connections that come here, at a fork. */
  share?: number;
  /** Numbers of the steps that happen here, from 1. */
  readonly numbers: number[];
  isFatal?: boolean;
}

/** Stations side by side, of which the request passes through one at most. */
export interface Stage {
  readonly stations: readonly Station[];
  readonly taken?: Station;
  /** Set at a fork. */
  readonly by?: TraceChoice['by'];
}

export interface RouteLimits {
  readonly stages: number;
  /** Number of stations that may stand side by side. */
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

/** Shows the chosen endpoint among its neighbours, and counts the others. */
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

/** Gives what a step shows; a step of an unknown kind has a node and a Pod. */
function stationOf({ hop, node, pod, rule, damage }: TraceStep): Station {
  const place = { node, damage, numbers: [] };
  if (rule !== undefined) return { ...place, kind: 'sign', name: rule };
  // Leaves out the Pod to which the connection leads: it may be elsewhere.
  if (hop === 'stands') return { node, numbers: [], kind: 'sign', name: '' };
  return pod === undefined ? { ...place, kind: 'machine', name: '' }
    : { ...place, kind: 'pod', name: podName(pod) };
}

/** Finds the station at which a step happens, and adds it if it is new. */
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

/** Puts one station in the place of the early ones that have no room. */
function folded(stages: Stage[], max: number): readonly Stage[] {
  if (stages.length <= max) return stages;
  const numbers = stages.splice(1, stages.length - max + 1)
    .flatMap(({ taken }) => taken?.numbers ?? []);
  return stages.toSpliced(1, 0, alone({
    kind: 'more', name: `${numbers.length} steps`, numbers,
  }));
}

/** Gives the route of a request's last try. */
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
