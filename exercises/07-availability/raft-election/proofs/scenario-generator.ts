// Generates clusters of three to five members with random terms, votes and
// logs. Some members time out, crash or are down.

import { scenarioOf } from '#kit';
import type { GeneratedScenario } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';
import { nameOf, ORDERINGS } from '../inputs.ts';
import type { MemberSetup } from '../inputs.ts';

const member = fc.record({
  term: fc.nat(3), vote: fc.option(fc.nat(2).map(nameOf), { freq: 2 }),
  lastTerm: fc.nat(3), index: fc.integer({ min: 1, max: 3 }),
  isDown: fc.nat(3).map((chance) => chance === 3),
});

const setup = fc.record({
  members: fc.array(member, { minLength: 3, maxLength: 5 }),
  standing: fc.array(fc.nat(2), { minLength: 1, maxLength: 2 }),
  crashing: fc.nat(4),
}).map(({ members, standing, crashing }) => members.map(
  ({ term, vote, lastTerm, index, isDown }, i): MemberSetup => {
    const logged = Math.min(term, lastTerm);
    return {
      saved: { term, vote: term === 0 ? null : vote },
      last: { term: logged, index: logged === 0 ? 0 : index },
      timeouts: standing.filter((each) => each === i).length,
      crashes: crashing === i ? 1 : 0,
      isDown: isDown || i === 3,
    };
  }));

export const worlds: Arbitrary<GeneratedScenario> = setup.map((members) =>
  scenarioOf({
    fixture: 'solo epoch=2026-12-01T00:00:00Z',
    happenings: [{ at: 0, step: 'kubectl apply -f orderings.yaml' }],
    files: {
      'orderings.yaml': JSON.stringify({
        apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: ORDERINGS },
        data: { setups: JSON.stringify([members]) },
      }),
    },
    rest: 1,
  }));
