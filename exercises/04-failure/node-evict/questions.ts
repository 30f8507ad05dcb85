// The Pods and taints about which deadline is asked without a cluster: up to
// two tolerations, in either order, under one taint or two.

import type { Millis, v1 } from '#engine';
import { deepFreeze } from '#kit';

export interface Question {
  readonly pod: v1.Pod;
  readonly taints: readonly v1.Taint[];
  /** 'maintenance for 20s, flood for ever' */
  readonly words: string;
}

/** When the taints were seen. */
export const SINCE: Millis = 1_000_000;

const EFFECT = 'NoExecute';
const MAINTENANCE: v1.Taint = { key: 'maintenance', effect: EFFECT };
const FLOOD: v1.Taint = { key: 'flood', effect: EFFECT };
const DB: v1.Taint = { key: 'dedicated', value: 'db', effect: EFFECT };

const TAINTS: readonly (readonly v1.Taint[])[] =
  [[MAINTENANCE], [DB], [MAINTENANCE, FLOOD], [FLOOD, MAINTENANCE]];

type Borne = readonly [words: string, toleration: v1.Toleration];

function borne(
  words: string, toleration: v1.Toleration, tolerationSeconds?: number,
): Borne {
  if (tolerationSeconds === undefined) return [`${words} for ever`, toleration];
  const timed = { ...toleration, tolerationSeconds };
  return [`${words} for ${tolerationSeconds}s`, timed];
}

const maintenance: v1.Toleration =
  { key: 'maintenance', operator: 'Exists', effect: EFFECT };
const flood: v1.Toleration =
  { key: 'flood', operator: 'Exists', effect: EFFECT };
const any: v1.Toleration = { operator: 'Exists', effect: EFFECT };

const TOLERATIONS: readonly Borne[] = [
  borne('maintenance', maintenance, 20),
  borne('maintenance', maintenance),
  borne('maintenance', maintenance, 0),
  borne('flood', flood, 30),
  borne('flood', flood),
  borne('anything', any, 10),
  borne('anything', any, 60),
  borne('anything of any effect', { operator: 'Exists' }),
  borne('dedicated=db', DB, 20),
  borne('dedicated=web', { ...DB, value: 'web' }, 20),
  borne('maintenance:NoSchedule', { ...maintenance, effect: 'NoSchedule' }),
];

/** In the same order each time, the fewest tolerations first. */
export function* questions(): Generator<Question> {
  const lists = [
    [], ...TOLERATIONS.map((one) => [one]),
    ...TOLERATIONS.flatMap((one) => TOLERATIONS
      .filter((other) => other !== one).map((other) => [one, other])),
  ];
  for (const list of lists) {
    for (const taints of TAINTS) yield questionOf(list, taints);
  }
}

let count = 0;

function questionOf(
  list: readonly Borne[], taints: readonly v1.Taint[],
): Question {
  count += 1;
  const name = `pod-${count}`;
  const pod = {
    apiVersion: 'v1', kind: 'Pod',
    metadata: {
      name, namespace: 'default', uid: name, resourceVersion: '1',
      generation: 1, creationTimestamp: '2026-01-01T00:00:00Z',
    },
    spec: {
      nodeName: 'node-1', containers: [{ name: 'main' }],
      ...list.length === 0 ? {}
        : { tolerations: list.map(([, toleration]) => toleration) },
    },
    status: { phase: 'Running' },
  } as const;
  const bears = list.map(([words]) => words).join(', then ');
  const under = taints.map(({ key, value }) =>
    (value === undefined ? key : `${key}=${value}`)).join(' and ');
  return deepFreeze({
    pod, taints,
    words: `a Pod that bears ${bears === '' ? 'nothing' : bears}, under ${
      under}`,
  });
}
