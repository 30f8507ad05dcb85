// fast-check generators for scenarios that suit any exercise: Pods are created
// and deleted, containers exit, and nodes and the learner's component fail. An
// exercise's user-actions.ts only supplies the parameters.

import { outageSteps, scenarioOf }
  from '../../grader/kit/generated-scenarios.ts';
import type { World } from '@clusterwright/grader';
import type { TimedStep, UserActions }
  from '../../grader/kit/generated-scenarios.ts';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';
import { onMachines } from './generate-node-faults.ts';
import { podSpecs } from './generate-pods.ts';

/** Generates scenarios for the component named by `slot`. Half of the scenarios
 *  have lookalike Pods, which have a similar name, or the same name in another
 *  namespace. */
export function worldsOf(people: UserActions, slot: string): Arbitrary<World> {
  const onNodes = onMachines(people);
  return fc.boolean().chain((hasAlike) => {
    const pod = podNames(people, hasAlike);
    return fc.record({
      nodes: onNodes.length === 0 ? fc.constant([])
        : fc.array(fc.oneof(...onNodes), { minLength: 1, maxLength: 4 }),
      made: fc.array(madePod(people, pod, hasAlike), { maxLength: 3 }),
      others: fc.array(fc.oneof(
        onPod(people, pod), onContainer(people), onSlot(people, slot),
      ), { maxLength: 4 }),
    });
  }).map(({ made, nodes, others }) => scenarioOf({
    fixture: people.fixture,
    rest: people.rest,
    files: Object.fromEntries(made.map(({ manifest }, i) =>
      [`made-${i}.yaml`, manifest])),
    happenings: [
      ...[people.namespace, OTHER].filter((name) => name !== 'default')
        .map((name) => ({ at: 0, step: `kubectl create namespace ${name}` })),
      ...made.flatMap(({ happeningsOf }, i) => happeningsOf(`made-${i}.yaml`)),
      ...nodes.flat(), ...others.flat(),
    ],
  }));
}

const OTHER = 'other';

interface PodName {
  readonly name: string;
  readonly namespace: string;
}

/** Generates the time (in seconds) of a scenario step: after the namespaces are
 *  created, and before the idle period that ends the scenario. */
const timeIn = ({ until }: UserActions) => fc.integer({ min: 2, max: until });

function podNames(
  { name, namespace }: UserActions, hasAlike: boolean,
): Arbitrary<PodName> {
  return fc.record({
    name: hasAlike ? fc.constantFrom(name, name, `${name}-2`, `a-${name}`)
      : fc.constantFrom(name, 'till', 'bar'),
    namespace: hasAlike ? fc.constantFrom(namespace, namespace, OTHER)
      : fc.constant(namespace),
  });
}

interface MadePod {
  readonly manifest: string;
  readonly happeningsOf: (file: string) => TimedStep[];
}

/** Generates a Pod's lifecycle. Some Pods are deleted, and some of those are
 *  recreated with the same name. */
function madePod(
  people: UserActions, pod: Arbitrary<PodName>, mayReturn: boolean,
): Arbitrary<MadePod> {
  return fc.record({
    at: timeIn(people), pod, spec: podSpecs(people),
    stays: fc.option(fc.integer({ min: 4, max: 30 })),
    how: fc.constantFrom('--wait=false', '--wait=false --grace-period=5',
      '--grace-period=0 --force'),
    returns: mayReturn ? fc.boolean() : fc.constant(false),
  }).map(({ at, pod: { name, namespace }, spec, stays, how, returns }) => ({
    manifest: JSON.stringify({
      apiVersion: 'v1', kind: 'Pod',
      metadata: { name, namespace, labels: { app: people.name } }, spec,
    }),
    happeningsOf: (file) => {
      const apply = `kubectl apply -f ${file}`;
      if (stays === null) return [{ at, step: apply }];
      const gone = at + stays;
      return [
        { at, step: apply },
        { at: gone, step: `kubectl delete pod ${name} -n ${namespace} ${how}` },
        ...returns ? [{ at: gone + 14, step: apply }] : [],
      ];
    },
  }));
}

function onPod(
  people: UserActions, pod: Arbitrary<PodName>,
): Arbitrary<TimedStep[]> {
  return fc.record({
    at: timeIn(people), pod,
    what: fc.constantFrom(['delete', '--wait=false'],
      ['delete', '--grace-period=0 --force'],
      ['annotate', 'seen=yes --overwrite']),
  }).map(({ at, pod: { name, namespace }, what: [verb, rest] }) =>
    [{ at, step: `kubectl ${verb} pod ${name} -n ${namespace} ${rest}` }]);
}

function onContainer(people: UserActions): Arbitrary<TimedStep[]> {
  return fc.record({
    at: timeIn(people),
    step: fc.constantFrom('exit app-0 code=1', 'exit app-1 code=0',
      'exit init-0 code=1', 'probe readiness of app-0 fails for 12s'),
  }).map((one) => [one]);
}

function onSlot(people: UserActions, slot: string): Arbitrary<TimedStep[]> {
  const at = timeIn(people);
  return fc.oneof(
    fc.record({ at, step: fc.constantFrom(
      `cut watch of ${slot}`, `replace ${slot}`) }).map((one) => [one]),
    fc.record({
      at, time: fc.integer({ min: 2, max: 25 }),
      what: fc.constantFrom('pause', 'crash'),
    }).map((one) => outageSteps(slot, one)),
  );
}
