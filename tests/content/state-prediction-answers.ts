// Computes the correct answers to the prediction questions in the lessons on
// Pods, etcd and API request handling, by running their scenarios.
import assert from 'node:assert/strict';
import { isPodReady } from '@clusterwright/engine';
import type { v1 } from '@clusterwright/engine';
import type { RangeResult } from '../../engine/entry/mvcc-store.ts';
import { visitsOf } from '../../site/widgets/request-pipeline/send-requests.ts';
import { shopOf } from '../../site/widgets/ticket-databases/read-sales.ts';
import { lessonCluster } from '../../site/client/lesson-run.ts';
import { ask } from '../../site/widgets/panel/send-request.ts';
import { lessonRun, SCENARIOS, writes } from './runs.ts';

type Outcome = () => Promise<string | undefined>;

export const TIMETABLE = '/registry/configmaps/default/timetable';

/** Compares the resourceVersion of the recreated ConfigMap with those of
 *  earlier writes. */
async function numberOfTheNew(): Promise<string | undefined> {
  const run = await lessonRun('one-timetable');
  const own = writes(run, 'configmaps')
    .filter(({ key }) => key === 'default/timetable');
  const fresh = own.at(-1)!;
  const number = Number(fresh.after!.metadata.resourceVersion);
  const old = Number(own.at(-2)!.before!.metadata.resourceVersion);
  const last = run.entries.filter((entry) => entry.kind === 'stored')
    .findLast(({ index }) => index < fresh.index)!;
  return {
    [last.rv + 1]: 'one above that of the last write to any object',
    [old + 1]: 'one above that of the old timetable',
    1: '1, since it is a new object',
    [own.length]: '5, since it is the fifth write',
  }[number];
}

/** Reads an old revision from etcd at the end of the run, and again ten minutes
 *  later. */
async function readThePast(): Promise<string | undefined> {
  const cluster = await lessonCluster(SCENARIOS.get('one-timetable')!);
  const isKnown = async (): Promise<boolean> => {
    const { ok } = await ask<{ readonly ok?: RangeResult }>(
      cluster, 'etcd', { range: { from: TIMETABLE, at: 41 } });
    return ok?.found[0]?.modRevision === 41;
  };
  if (!await isKnown()) return undefined;
  await cluster.runAsync('10m');
  return await isKnown() ? 'yes, for ever' : 'yes, for some minutes';
}

/** Counts the databases, and how many distinct data sets they hold. */
async function howManyDatabases(): Promise<string | undefined> {
  const books = (await shopOf(SCENARIOS.get('shop-with-database')!))
    .flatMap(({ kept }) => (kept ? [JSON.stringify(kept)] : []));
  const choices: Readonly<Record<string, string>> = {
    '3 3': 'there are three, and each has its own data',
    '1 1': 'there is still one, and all three shops use it',
  };
  return choices[`${books.length} ${new Set(books).size}`];
}

/** Counts the application Pods that become ready when they look for the
 *  database at localhost. */
async function whoFindsLocalhost(): Promise<string | undefined> {
  const pods = writes(await lessonRun('shop-apart'), 'pods')
    .flatMap(({ after }) => (after as v1.Pod | undefined) ?? []);
  const db = pods.findLast(({ metadata }) => metadata.name.startsWith('db-'))!;
  const shops = pods.filter(({ spec }) => (
    spec.containers[0]!.env?.[0]?.value === 'localhost'));
  assert.ok(shops.some(({ spec }) => spec.nodeName === db.spec.nodeName),
    'one of them runs beside the database');
  const ready = new Set(shops.filter(isPodReady)
    .map(({ metadata }) => metadata.name));
  return {
    0: 'none', 1: 'the one on the same machine as the database', 3: 'all three',
  }[ready.size];
}

async function twoStrangers(): Promise<string> {
  const [none, wrong] = (await visitsOf(SCENARIOS.get('guarded')!))
    .map(([visit]) => visit!.code);
  return none === wrong ? `${none} for both`
    : `${none} without a token, ${wrong} with the wrong one`;
}

async function deploymentOverQuota(): Promise<string | undefined> {
  const run = await lessonRun('over-quota');
  if (writes(run, 'deployments.apps').length === 0) {
    return 'it is refused with 403, like the Pod';
  }
  assert.ok(run.entries.some((entry) => (
    entry.kind === 'request' && entry.message?.includes('exceeded quota'))));
  return writes(run, 'pods').length === 0
    ? 'it is stored, and no Pod is' : undefined;
}

export const STATE_OUTCOMES: Readonly<Record<string, Outcome>> = {
  'how-many-databases': howManyDatabases,
  'who-finds-localhost': whoFindsLocalhost,
  'two-strangers': twoStrangers,
  'deployment-over-quota': deploymentOverQuota,
  'number-of-the-new': numberOfTheNew,
  'read-the-past': readThePast,
};
