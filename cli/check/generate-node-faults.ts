// fast-check generators for node failures, taints and cordons in generated
// scenarios.

import { outageSteps } from '../../grader/kit/generated-scenarios.ts';
import type { TimedStep, UserActions }
  from '../../grader/kit/generated-scenarios.ts';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const TURNS = 10;
const BETWEEN = 8;

/** Returns generators that each produce the steps of one change to a node. */
export function onMachines(
  { nodes = [], also = [], until }: UserActions,
): Arbitrary<TimedStep[]>[] {
  const at = fc.integer({ min: 2, max: until });
  return [
    ...nodes.length === 0 ? [] : failures(nodes, at),
    ...also.length === 0 ? [] : [tainted(at), tainted(at)],
    ...also.includes('demands') ? [cordoned(at)] : [],
  ];
}

function failures(
  nodes: readonly string[], at: Arbitrary<number>,
): Arbitrary<TimedStep[]>[] {
  const node = fc.constantFrom(...nodes);
  const time = fc.option(fc.integer({ min: 10, max: 100 }));
  const failing = fc.record({
    at, node, time, what: fc.constantFrom('', '', '', 'kubelet/',
      'container-runtime/'),
  }).map(({ node: name, what, ...one }) =>
    outageSteps(`${what}${name}`, { ...one, what: 'crash' }));
  const again = fc.record({
    at, node, time: fc.integer({ min: 55, max: 90 }),
    calm: fc.integer({ min: 10, max: 30 }),
  }).map(({ at: first, node: name, time: gone, calm }) => [
    ...outageSteps(name, { at: first, time: gone, what: 'crash' }),
    { at: first + gone + calm, step: `crash ${name}` },
  ]);
  const labelled = fc.record({ at, node }).map(({ at: first, node: name }) =>
    Array.from({ length: TURNS }, (_, i) => ({
      at: first + BETWEEN * i,
      step: `kubectl label node ${name} turn=${i} --overwrite`,
    })));
  return [failing, failing, again, labelled];
}

const anyNode = fc.constantFrom('node-1', 'node-2', 'node-3');

/** Generates a step that replaces a node's taints. */
function tainted(at: Arbitrary<number>): Arbitrary<TimedStep[]> {
  return fc.record({
    at, node: anyNode, taints: fc.subarray([
      { key: 'maintenance', effect: 'NoExecute' },
      { key: 'dedicated', value: 'db', effect: 'NoExecute' },
      { key: 'dedicated', value: 'db', effect: 'NoSchedule' },
      { key: 'slow', effect: 'PreferNoSchedule' },
    ]),
  }).map(({ at: then, node, taints }) => [{
    at: then,
    step: `kubectl patch node ${node} -p '${
      JSON.stringify({ spec: { taints } })}'`,
  }]);
}

function cordoned(at: Arbitrary<number>): Arbitrary<TimedStep[]> {
  return fc.record({
    at, node: anyNode, verb: fc.constantFrom('cordon', 'cordon', 'uncordon'),
  }).map(({ at: then, node, verb }) =>
    [{ at: then, step: `kubectl ${verb} ${node}` }]);
}
