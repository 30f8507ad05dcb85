// Compares one simulated day in two clusters: one whose scheduler spreads Pods,
// and one whose scheduler packs them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dayOf }
  from '../../../site/widgets/scheduler-compare/hourly-placement.ts';
import type { Day }
  from '../../../site/widgets/scheduler-compare/hourly-placement.ts';
import { dayFrame } from '../../../site/widgets/scheduler-compare/view.ts';
import { packed }
  from '../../../site/widgets/scheduler-compare/bin-packing-run.ts';
import { sideWords } from '../../../site/widgets/scheduler-compare/picture.ts';
import { costOf, tellingOf }
  from '../../../site/widgets/scheduler-compare/captions.ts';
import { SCENARIOS, play } from '../../content/runs.ts';

const scenario = SCENARIOS.get('one-day')!;

async function dayWith(seed: string): Promise<Day> {
  const runs = [scenario, packed({ title: '', scenario }).scenario];
  const [one, other] = await Promise.all(runs.map((text) => play(text, seed)));
  return dayOf(one!.entries, other!.entries);
}

function stepAt({ hours }: Day, hour: number): number {
  return hours.findIndex((each) => each.hour === hour);
}

for (const seed of ['1', '2', '3']) {
  test(`with seed ${seed} the large Pod waits only where others are spread`,
    async () => {
      const day = await dayWith(seed);
      const { machines, hours } = day;
      const [spread, dense] = hours[stepAt(day, 20)]!.sides;
      assert.match(sideWords(machines, spread), /report waits for a machine/);
      assert.doesNotMatch(sideWords(machines, dense), /waits/);
      const noon = hours[stepAt(day, 12)]!.sides
        .map((guests) => costOf(machines, guests));
      assert.deepEqual(noon, [
        { largest: 2, together: 2 }, { largest: 4, together: 4 },
      ]);
    });
}

test('each hour says what it has brought, in both clusters', async () => {
  const day = await dayWith('1');
  const told = (hour: number): string => (
    Object.values(tellingOf(day, stepAt(day, hour))).join(' '));
  assert.equal(told(20), '*report* comes, and asks for 4 CPUs. '
    + 'Spread out: no machine has room. Packed: node-3.');
  assert.equal(told(22), '*report* gets a machine at last. '
    + 'It has waited for 2 hours.');
  day.hours.forEach((_, step) => {
    const { says } = tellingOf(day, step);
    assert.ok(says.split(' ').length <= 16, says);
    assert.doesNotMatch(dayFrame(day, step).text, /undefined|NaN|\[object/);
  });
});
