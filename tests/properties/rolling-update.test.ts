// Tests that rolling updates respect maxSurge and maxUnavailable, under random
// faults of the controllers and the API server.

import { test } from 'node:test';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';
import { breachIn } from '../harness/workloads/rollout-bounds.ts';
import { fixtures } from '../harness/workloads/fixture.ts';
import { assertInWorlds, madeWorld }
  from '../harness/workloads/generated-scenarios.ts';
import type { MadeWorld } from '../harness/workloads/generated-scenarios.ts';
import { IMAGES } from '../harness/workloads/manifests.ts';
import type { Made } from '../harness/workloads/manifests.ts';
import { applied, controlTrouble, moment, typed }
  from '../harness/workloads/generate-steps.ts';

/** Seconds to wait for the initial Pods to become ready. */
const BEFORE = 8;
const REST = 60;

/** Generates `set image` and `rollout` commands, the only user actions in this
 *  test. */
function changeOf({ kind, name }: Made): Arbitrary<string> {
  const object = `${kind.toLowerCase()}/${name}`;
  const verbs = ['undo', 'restart',
    ...kind === 'Deployment' ? ['pause', 'resume'] : []];
  return fc.oneof(
    fc.constantFrom(...IMAGES).map((image) => `set image ${object} c=${image}`),
    fc.constantFrom(...verbs).map((verb) => `rollout ${verb} ${object}`),
  ).map(typed);
}

const bound = fc.constantFrom(0, 1, 2, '25%', '50%');
const minReadySeconds = fc.constantFrom(0, 0, 3);

const deployment = fc.record({
  replicas: fc.integer({ min: 1, max: 6 }), minReadySeconds,
  rollingUpdate: fc.record({ maxSurge: bound, maxUnavailable: bound })
    .filter(({ maxSurge, maxUnavailable }) =>
      maxSurge !== 0 || maxUnavailable !== 0),
}).map(({ rollingUpdate, ...spec }) => ({
  kind: 'Deployment', name: 'web',
  spec: { ...spec, strategy: { type: 'RollingUpdate', rollingUpdate } },
}));

/** A DaemonSet sets only one of maxSurge and maxUnavailable. The other must be
 *  0. */
const daemonSet = fc.record({
  minReadySeconds, some: fc.constantFrom(1, 2, '50%'),
  name: fc.constantFrom('maxSurge', 'maxUnavailable'),
}).map(({ some, name, ...spec }) => ({
  kind: 'DaemonSet', name: 'agent', spec: {
    ...spec, updateStrategy: {
      type: 'RollingUpdate',
      rollingUpdate: { maxSurge: 0, maxUnavailable: 0, [name]: some },
    },
  },
}));

function worldsWith(
  kind: Arbitrary<Made>, controllers: readonly string[],
): Arbitrary<MadeWorld> {
  return kind.chain((made) => fc.record({
    fixture: fixtures,
    changes: fc.array(fc.record({ at: moment, step: changeOf(made) })
      .map((one) => [one]), { minLength: 1, maxLength: 4 }),
    troubles: fc.array(controlTrouble(controllers), { maxLength: 4 }),
  }).map(({ fixture, changes, troubles }) => madeWorld({
    fixture, rest: REST,
    parts: [[{ at: 0, step: applied(made) }], ...[...changes, ...troubles]
      .map((part) => part.map(({ at, step }) => ({ at: BEFORE + at, step })))],
  })));
}

for (const [name, kind, controllers] of [
  ['Deployment', deployment,
    ['deployment-controller', 'replicaset-controller']],
  ['DaemonSet', daemonSet, ['daemon-set-controller']],
] as const) {
  test(`a ${name} that rolls keeps its bounds at every revision`, () => {
    const worlds = worldsWith(kind, controllers);
    return assertInWorlds({ worlds, count: 8, longCount: 300 },
      async (cluster) => {
        await cluster.runAsync(REST * 1_000);
        return breachIn(cluster);
      });
  });
}
