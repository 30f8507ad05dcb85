// Tests the slider that changes one parameter of a scenario.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkDial, dialled, dialView }
  from '../../../../site/widgets/player/parameter-slider.ts';

const dial = { label: 'Passengers', of: 'rate=5/s', values: [1, 5, 40] };
const scenario = 'cluster solo\nat 5s traffic a to web rate=5/s\nrun for 5s';

test('another value stands in the scenario and on the dial', () => {
  const run = dialled({ title: 'Load', scenario, dial }, dial, 40);
  assert.equal(run.scenario, scenario.replace('rate=5', 'rate=40'));
  const back = dialled(run, run.dial!, 5);
  assert.deepEqual(back, { title: 'Load', scenario, dial, pauseAt: '' });
});

test('it says its value to those who do not see it', () => {
  assert.match(dialView(dial).text, /value="1" disabled\s+aria-valuetext="5"/);
});

test('an author is told what a dial lacks', () => {
  checkDial(dial, scenario);
  assert.throws(() => checkDial(dial, scenario + scenario), /not one "rate/);
  assert.throws(() => checkDial({ ...dial, values: [1, 2] }, scenario),
    /no value is the number/);
});
