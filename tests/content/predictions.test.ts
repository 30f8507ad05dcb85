// What a prediction says will happen is what the run beside it does.
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import type { v1 } from '@clusterwright/engine';
import { firstMentions, termOrThrow } from '../../site/glossary/terms.ts';
import {
  afterTheThaw, managerGone, oneMemberLeft, twoOfFour,
} from './availability-prediction-answers.ts';
import {
  bornInTheGap, lineDeleted, passesAfterTheStorm, secondWriter,
} from './write-and-watch-prediction-answers.ts';
import { crashedOrSold, providerAway } from './cloud-prediction-answers.ts';
import {
  afterTenMinutes, afterTheLabel, askedForThree, ledgerReturns, oldOnesLeft,
  stayAfterTheRush, toldToLeave, whichOfFour,
} from './controller-prediction-answers.ts';
import { GIVE_AWAY } from './prediction-spoilers.ts';
import { LESSONS, all, strings } from './lessons.ts';
import type { Lesson } from './lessons.ts';
import {
  firstOneLost, questionsForOneName, whoLosesNone, withoutKubeProxy,
  withoutNames, wrongRange,
} from './network-prediction-answers.ts';
import { crashOf, lessonRun, secondsOf, writes } from './runs.ts';
import {
  emptiest, latePod, onePlace, roomElsewhere, whoLeaves, wholeMachine,
} from './scheduler-prediction-answers.ts';
import { STATE_OUTCOMES } from './state-prediction-answers.ts';

/** Matches the beginning of a component that may answer a prediction. */
const RUN = '<(?:Cluster|SameDay|Store|Door|Experiment) ';

/** The choice whose range holds the number; undefined if none does. */
function choiceOf(
  value: number, ranges: Readonly<Record<string, readonly [number, number]>>,
): string | undefined {
  return Object.keys(ranges).find((choice) => {
    const [least, most] = ranges[choice]!;
    return value >= least && value <= most;
  });
}

/** When each of the choices happened: room chosen, told, written, fetched. */
async function firstOfAll(): Promise<string> {
  const run = await lessonRun('apply-web');
  const pods = writes(run, 'pods');
  const fetched = secondsOf(run, (entry) => (
    entry.kind === 'cri' && /pull/i.test(entry.op)));
  const times: readonly (readonly [string, number])[] = [
    ['a machine with enough room is chosen',
      pods.find(({ subresource }) => subresource === 'binding')!.s],
    ['a machine is told to start a container', secondsOf(run, (entry) => (
      entry.kind === 'saw' && entry.actor === 'kubelet/node-1'
      && entry.key === 'default/web'))!],
    ['the Pod is written into a database',
      pods.find(({ verb }) => verb === 'create')!.s],
    ['the image is fetched', fetched ?? Infinity],
  ];
  return [...times].sort(([, a], [, b]) => a - b)[0]![0];
}

async function noScheduler(): Promise<string> {
  const run = await lessonRun('apply-without-scheduler');
  assert.match(run.said.join(), /pod\/web created/);
  const [created, ...later] = writes(run, 'pods');
  assert.equal(created!.verb, 'create');
  return later.length === 0 ? 'it is stored, and waits there'
    : 'it runs: with one node there is nothing to choose';
}

/** Finds which accidents left as many containers as there were before. */
async function wholeInTheMorning(): Promise<string | undefined> {
  const run = await lessonRun('three-accidents');
  const pods = new Map(writes(run, 'pods').map(({ key, after }) => (
    [key, after as v1.Pod | undefined])));
  const startsOf = (name: string): number => run.entries.filter((entry) => (
    entry.kind === 'process' && entry.what === 'started'
      && entry.pod === `default/${name}`)).length;
  const there = [...pods].filter(([, pod]) => pod !== undefined)
    .map(([key]) => key);
  const healed = [
    startsOf('report') === 2, there.includes('default/report'),
    there.filter((key) => key.startsWith('default/web-')).length === 3,
  ];
  const choices: Readonly<Record<string, string>> = {
    'true true true': 'all three',
    'true false true': 'the first and the third',
    'true false false': 'only the first', 'false false true': 'only the third',
  };
  return choices[healed.join(' ')];
}

/** Counts the Pods that the controller creates after it has come back. */
async function backAfterTheDeletes(): Promise<string | undefined> {
  const run = await lessonRun('while-away');
  const back = secondsOf(run, (entry) => (
    entry.kind === 'fault' && entry.what === 'start'))!;
  const created = writes(run, 'pods').filter(({ s, verb, subresource }) => (
    s >= back && verb === 'create' && subresource === undefined)).length;
  return {
    0: 'nothing: nobody tells it of what is over',
    2: 'it creates two new Pods', 3: 'it replaces all three, to be sure',
  }[created];
}

/** Which of prepare's and web's steps had been done when collector began. */
async function secondContainer(): Promise<string> {
  const run = await lessonRun('slow-first-image');
  const at = (container: string, what: string): number => secondsOf(run,
    (entry) => (entry.kind === 'process' && entry.container === container
      && entry.what === what))!;
  const began = at('collector', 'started');
  if (began < at('prepare', 'exited')) return 'at once, beside `prepare`';
  return began < at('web', 'started')
    ? 'after `prepare`, while the image of `web` is being fetched'
    : 'after `web` has started';
}

async function noRoom(): Promise<string | undefined> {
  const run = await lessonRun('no-room-left');
  const last = writes(run, 'pods').filter(({ key }) => (
    key === 'default/stowaway')).at(-1)!.after as v1.Pod;
  assert.equal(last.spec.nodeName, 'node-1');
  const choices: Readonly<Record<string, string>> = {
    Pending: 'it waits, and starts when `crew` has gone',
    Running: 'it runs beside `crew`, and both are slower',
    Failed: 'it never runs, even when `crew` has gone',
  };
  return choices[last.status!.phase!];
}

/** Nodes on which the same image runs at the end. */
async function whereItRuns(): Promise<string | undefined> {
  const run = await lessonRun('two-runtimes');
  const last = new Map(writes(run, 'pods').map(({ key, after }) => (
    [key, after as v1.Pod])));
  const nodes = [...last.values()]
    .filter(({ status }) => status?.phase === 'Running')
    .map(({ spec }) => spec.nodeName).sort();
  const choices: Readonly<Record<string, string>> = {
    '': 'on neither, until the image is built with another tool',
    'node-1': 'on node-1 alone',
    'node-2': 'on node-2 alone',
    'node-1 node-2': 'on both',
  };
  return choices[nodes.join(' ')];
}

/** Who says no to the Pod whose class nobody can run. */
async function whoObjects(): Promise<string> {
  const run = await lessonRun('two-classes');
  const pods = writes(run, 'pods').filter(({ key }) => key === 'default/guest');
  if (pods.length === 0) return 'the API server, before it stores `guest`';
  if (!pods.some(({ subresource }) => subresource === 'binding')) {
    return 'the scheduler, which finds no node';
  }
  const hasRun = pods.some(({ after }) => (
    (after as v1.Pod).status?.phase === 'Running'));
  return hasRun ? 'nobody: `guest` runs without gVisor'
    : 'the runtime of the node that was chosen';
}

/** Starts of `tickets` in the first five minutes. */
async function startsInFiveMinutes(): Promise<string | undefined> {
  const { entries } = await lessonRun('ends-at-once');
  const starts = entries.filter((entry) => (
    entry.kind === 'process' && entry.what === 'started'
      && entry.at <= 300 * 1_000_000)).length;
  return choiceOf(starts, {
    'once': [1, 1], 'about 6 times': [5, 7],
    'about 30 times': [25, 35], 'about 300 times': [250, 350],
  });
}

/** Containers of which there was more than one while `ledger` was away. */
async function whoIsRestarted(): Promise<string | undefined> {
  const { entries } = await lessonRun('ledger-away');
  const started = entries.flatMap((entry) => (
    entry.kind === 'process' && entry.what === 'started'
      ? [entry.container] : []));
  const again = ['web', 'tickets'].filter((name) => (
    started.filter((each) => each === name).length > 1));
  const choices: Readonly<Record<string, string>> = {
    '': 'neither, since both programs are well',
    'web': 'that of `web`', 'tickets': 'that of `tickets`',
    'web tickets': 'both',
  };
  return choices[again.join(' ')];
}

/** Seconds between the two signals. */
async function timeFromTheSignal(): Promise<string | undefined> {
  const run = await lessonRun('long-goodbye');
  const [asked, killed] = ['SIGTERM', 'SIGKILL'].map((signal) => (
    secondsOf(run, (entry) => (
      entry.kind === 'process' && entry.signal === signal))));
  return choiceOf(killed! - asked!, {
    'no time at all': [0, 1], '10 s': [9.9, 10.1], '30 s': [29.9, 30.1],
  });
}

/** Programs that had been started and not ended 10 s after the delete. */
async function ledgersAfterForce(): Promise<string | undefined> {
  const run = await lessonRun('forced-apart');
  const forced = writes(run, 'pods').find(({ verb }) => verb === 'delete')!.s;
  const what = run.entries.flatMap((entry) => (
    entry.kind === 'process' && entry.at / 1_000_000 <= forced + 10
      ? [entry.what] : []));
  const running = what.filter((each) => each === 'started').length
    - what.filter((each) => each === 'exited').length;
  return ['none', 'one', 'two'][running];
}

async function writesOfAnIdleNode(): Promise<string | undefined> {
  const run = await lessonRun('idle-node');
  const leases = writes(run, 'leases.coordination.k8s.io')
    .filter(({ by }) => by === 'kubelet/node-1').length;
  const statuses = writes(run, 'nodes')
    .filter(({ by }) => by === 'kubelet/node-1').length;
  assert.equal(statuses, 2);
  return choiceOf(leases, {
    'about 60 Leases and 2 statuses': [57, 60],
    '2 Leases and 2 statuses': [2, 2],
  });
}

/** What had happened last when `group` was bound. */
async function whenGroupTravels(): Promise<string> {
  const run = await lessonRun('nowhere-fits');
  const pods = writes(run, 'pods');
  const bound = pods.find(({ key, subresource }) => (
    key === 'default/group' && subresource === 'binding'))!.s;
  const deleted = pods.find(({ key, verb }) => (
    key === 'default/crew-2' && verb === 'delete'))!.s;
  const ended = secondsOf(run, (entry) => (
    entry.kind === 'process' && entry.what === 'exited'))!;
  assert.ok(ended - deleted > 0.9, 'the two can be told apart');
  if (bound < deleted) {
    return 'at the next try, since a program that sleeps uses no CPU';
  }
  return bound < ended ? 'when somebody asks for crew-2 to be deleted'
    : 'when the container of crew-2 has ended';
}

/** Nodes that do not say Ready=True at the end. */
async function whoIsNotWell(): Promise<string> {
  const run = await lessonRun('said-by-whom');
  const last = new Map(writes(run, 'nodes').map(({ key, after }) => (
    [key, after as v1.Node])));
  const unwell = [...last].filter(([, { status }]) => (
    status?.conditions?.find(({ type }) => type === 'Ready')?.status
      !== 'True')).map(([name]) => name).sort();
  return unwell.length === 3 ? 'all three' : unwell.join(' and ');
}

/** Seconds after the crash. */
async function errorsStop(): Promise<string | undefined> {
  const run = await lessonRun('node-death');
  const failed = run.entries.filter((entry) => (
    entry.kind === 'routed' && entry.outcome !== 'ok'));
  const after = failed.at(-1)!.at / 1_000_000 - crashOf(run);
  return choiceOf(after, {
    'within 1 s': [0, 1], 'after about 10 s': [1, 15],
    'after 40–55 s': [40, 55], 'after about 5 min': [290, 310],
  });
}

async function threeAgain(): Promise<string | undefined> {
  const run = await lessonRun('node-death');
  const crash = crashOf(run);
  const created = writes(run, 'pods').find(({ s, verb }) => (
    s > crash && verb === 'create'))!.s;
  return choiceOf(created - crash, {
    'after 40–55 s': [40, 55], 'after exactly 5 min': [299, 301],
    'after 340–355 s': [340, 355],
  });
}

/** NoExecute taints of the three nodes once all of them are silent, and
 *  before any of them is back. */
async function taintInTheDark(): Promise<string> {
  const run = await lessonRun('all-dark');
  const back = secondsOf(run, (entry) => (
    entry.kind === 'fault' && entry.what === 'start'))!;
  const before = writes(run, 'nodes').filter(({ s }) => s < back);
  const keysOf = (object: unknown): string[] => (
    ((object as v1.Node).spec?.taints ?? [])
      .filter(({ effect }) => effect === 'NoExecute').map(({ key }) => key));
  assert.ok(before.some(({ key, after }) => (
    key === 'node-1' && keysOf(after).length > 0)), 'it had one');
  const last = new Map(before.map(({ key, after }) => [key, keysOf(after)]));
  const tainted = [...last.values()].filter(({ length }) => length > 0).length;
  if (tainted === 0) return 'it is taken off again';
  return tainted === 1 ? 'it stays, and the others get none'
    : 'it stays, and the others get one as well';
}

/** What happened, in the words of the choice that says so. */
const OUTCOMES: Readonly<Record<string, () => Promise<string | undefined>>> = {
  ...STATE_OUTCOMES,
  'first-of-all': firstOfAll,
  'no-scheduler': noScheduler,
  'whole-in-the-morning': wholeInTheMorning,
  'back-after-the-deletes': backAfterTheDeletes,
  'old-ones-left': oldOnesLeft,
  'after-ten-minutes': afterTenMinutes,
  'which-of-four': whichOfFour,
  'asked-for-three': askedForThree,
  'stay-after-the-rush': stayAfterTheRush,
  'told-to-leave': toldToLeave,
  'after-the-label': afterTheLabel,
  'ledger-returns': ledgerReturns,
  'when-group-travels': whenGroupTravels,
  'emptiest': emptiest,
  'whole-machine': wholeMachine,
  'late-pod': latePod,
  'one-place': onePlace,
  'who-leaves': whoLeaves,
  'room-elsewhere': roomElsewhere,
  'second-container': secondContainer,
  'no-room': noRoom,
  'where-it-runs': whereItRuns,
  'who-objects': whoObjects,
  'starts-in-five-minutes': startsInFiveMinutes,
  'who-is-restarted': whoIsRestarted,
  'time-from-the-signal': timeFromTheSignal,
  'ledgers-after-force': ledgersAfterForce,
  'writes-of-an-idle-node': writesOfAnIdleNode,
  'who-is-not-well': whoIsNotWell,
  'errors-stop': errorsStop,
  'three-again': threeAgain,
  'taint-in-the-dark': taintInTheDark,
  'without-kube-proxy': withoutKubeProxy,
  'wrong-range': wrongRange,
  'first-one-lost': firstOneLost,
  'who-loses-none': whoLosesNone,
  'questions-for-one-name': questionsForOneName,
  'without-names': withoutNames,
  'one-member-left': oneMemberLeft,
  'two-of-four': twoOfFour,
  'manager-gone': managerGone,
  'after-the-thaw': afterTheThaw,
  'crashed-or-sold': crashedOrSold,
  'provider-away': providerAway,
  'second-writer': secondWriter,
  'line-deleted': lineDeleted,
  'born-in-the-gap': bornInTheGap,
  'passes-after-the-storm': passesAfterTheStorm,
};

/** What the cards of all terms in a text say. */
function cardsIn(text: string): string[] {
  const marked = [...text.matchAll(/<Term>([^<]+)<\/Term>/g)]
    .map(([, word = '']) => termOrThrow(word));
  const mentioned = firstMentions(text, new Set())
    .flatMap(({ term }) => term ?? []);
  return [...marked, ...mentioned].map((term) => term.text);
}

/** Titles of all lessons and exercises, which each lesson's page lists. */
const TITLES = [
  ...LESSONS.map((each) => String(each.head['title'])),
  ...globSync(`${import.meta.dirname}/../../exercises/*/*/exercise.yaml`)
    .map((path) => /^title: (.*)$/m.exec(readFileSync(path, 'utf8'))![1]!),
];

/** What a reader may have read before answering: all above the question, and
 *  the title and the first paragraph below its run, which is still closed. */
function readBefore({ head, body }: Lesson, id: string): string {
  const at = body.indexOf(`<Predict id="${id}"`);
  const [, title = '', below = ''] = new RegExp(
    `${RUN}[^>]*?title="([^"]*)"[^]*?/>\n\n([^]*?)\n\n`,
  ).exec(body.slice(at)) ?? [];
  const above = body.slice(0, at);
  const around = `${above}\n${below}`;
  return [...TITLES, head['question'], around, ...cardsIn(around), title]
    .join('\n');
}

test('the right answer stands in each place about as often', () => {
  const places = all('Predict').map(({ props }) => Number(props['answer']));
  const counts = [0, 1, 2, 3].map((place) => (
    places.filter((each) => each === place).length));
  assert.ok(Math.max(...counts) - Math.min(...counts) <= 1, counts.join(' '));
});

for (const { props, lesson } of all('Predict')) {
  const { id = '', answer, choices, common = '' } = props;
  test(`${lesson.slug} predicts ${id} as it happens`, async () => {
    const outcome = OUTCOMES[id];
    assert.ok(outcome, 'no run says what happens: write one here');
    assert.equal(strings(choices)[Number(answer)], await outcome());
  });

  test(`${lesson.slug} names a common answer to ${id} that is none`, () => {
    assert.notEqual(common, '');
    assert.ok(strings(choices).length >= 3);
    assert.ok(!common.includes(`“${strings(choices)[Number(answer)]}”`));
  });

  test(`${lesson.slug} asks ${id} alone, right before its run`, () => {
    const [, after = ''] = lesson.body.split(`<Predict id="${id}"`);
    assert.match(after, new RegExp(`^[^]*?(?:/>|</Predict>)\n\n${RUN}`));
    const [upTo = ''] = after.split(new RegExp(RUN));
    assert.ok(!upTo.includes('<Predict '), 'another question comes first');
  });

  test(`${lesson.slug} does not give ${id} away`, () => {
    const words = GIVE_AWAY[id];
    assert.ok(words, 'list its spoilers in prediction-spoilers.ts');
    assert.doesNotMatch(readBefore(lesson, id), words);
  });
}
