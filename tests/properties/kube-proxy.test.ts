// Property tests of kube-proxy in every mode: bounded lag, even load balancing,
// and session affinity.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { actionOf } from '@clusterwright/engine';
import type { EndpointSlice } from '@clusterwright/engine';
import '../harness/fast-check-seed.ts';
import { distinct, MODES, ruleOf, WebCluster }
  from '../harness/web-cluster.ts';

const RUNS = { numRuns: process.env['CLUSTERWRIGHT_LONG'] === '1' ? 60 : 4 };
/** The longest that kube-proxy may take to update its rules, according to
 *  docs/network.md. */
const LAG_MICROS = 1_100_000;
const seeds = fc.integer({ min: 1, max: 1_000_000 });

type Deed = readonly [what: string, number: number, pauseMs: number];
const deeds = fc.array(fc.tuple(
  fc.constantFrom('scale', 'delete', 'unlabel', 'exit', 'restart'),
  fc.nat(4), fc.integer({ min: 50, max: 2_500 }),
), { minLength: 4, maxLength: 8 });

function act(web: WebCluster, [what, number, pauseMs]: Deed): void {
  const pods = web.pods();
  const name = pods[number % pods.length]?.metadata.name;
  const lines: Readonly<Record<string, string>> = {
    scale: `scale deployment web --replicas=${number}`,
    delete: `delete pod ${name} --wait=false`,
    unlabel: `label pod ${name} app-`,
    exit: `exec ${name} -- kill 1`,
    restart: 'rollout restart deployment web',
  };
  web.run(lines[what]!);
  web.cluster.run(pauseMs);
}

/** Returns, for each write of the EndpointSlice, the addresses that may get new
 *  connections: the ready ones, or else those terminating but still serving. */
function allowedOverTime(
  web: WebCluster,
): readonly { readonly at: number; readonly ips: readonly string[] }[] {
  return [...web.cluster.entries()].flatMap((entry) => {
    if (entry.kind !== 'stored' || !entry.key.startsWith('default/web')
      || !entry.resource.startsWith('endpointslices')) return [];
    const all = (entry.after as EndpointSlice | undefined)?.endpoints ?? [];
    const ready = all.filter(({ conditions }) => conditions.ready);
    const allowed = ready.length > 0 ? ready : all.filter(({ conditions }) =>
      conditions.serving && conditions.terminating);
    return { at: entry.at, ips: allowed.flatMap((each) => each.addresses) };
  });
}

for (const mode of MODES) {
  test(`${mode}: no new connection goes by a slice older than the lag`, () => {
    let late = 0;
    fc.assert(fc.property(seeds, deeds, fc.boolean(), (seed, done, lingers) => {
      const lifecycle = { preStop: { sleep: { seconds: 3 } } };
      const web = new WebCluster({
        mode, seed, container: lingers ? { lifecycle } : {},
      });
      web.send({ rate: 20 });
      web.send({ traffic: 'regulars', rate: 5, keepAliveMs: 2_000 });
      for (const deed of done) act(web, deed);
      web.cluster.run('4s');
      const history = allowedOverTime(web);
      for (const request of web.routed()) {
        const rule = ruleOf(request);
        // Established connections bypass the rules, and may stay open
        // indefinitely.
        if (rule === undefined) continue;
        const action = actionOf(rule);
        const ip = typeof action === 'string' ? undefined
          : action[rule.chosen!]!.ip;
        const fits = ({ ips }: typeof history[number]): boolean =>
          (ip === undefined ? ips.length === 0 : ips.includes(ip));
        const until = (at: number): number =>
          history.findLastIndex((each) => each.at <= at);
        const { sentAt, at } = request;
        const recent = history.slice(
          until(sentAt - LAG_MICROS), until(Math.min(at, sentAt + 1e4)) + 1);
        assert.ok(recent.some(fits), `at ${sentAt} µs to ${ip ?? 'nobody'}`);
        if (!fits(history[until(sentAt)]!)) late += 1;
      }
    }), RUNS);
    assert.ok(late > 0, 'some request met rules that lagged');
  });

  test(`${mode}: each endpoint gets an equal share`, () => {
    const sizes = fc.integer({ min: 2, max: 6 });
    fc.assert(fc.property(seeds, sizes, (seed, replicas) => {
      const web = new WebCluster({ mode, seed, replicas });
      web.send({ rate: 400 });
      const all = web.during('2s');
      const share = all.length / replicas;
      // Round robin (ipvs) can be off by one per node, plus requests in flight.
      // The random modes are allowed five standard deviations.
      const slack = mode === 'ipvs' ? 4
        : 5 * Math.sqrt(share * (1 - 1 / replicas));
      assert.ok(all.length > 700);
      for (const { metadata: { name } } of web.pods()) {
        const got = all.filter(({ endpoint }) => endpoint === name).length;
        assert.ok(Math.abs(got - share) <= slack, `${got} for ${share}`);
      }
    }), RUNS);
  });

  test(`${mode}: a client stays with its Pod until a pause ends that`, () => {
    const timeouts = fc.integer({ min: 3, max: 20 });
    fc.assert(fc.property(seeds, timeouts, (seed, timeoutSeconds) => {
      const web = new WebCluster({
        mode, seed, service: {
          sessionAffinity: 'ClientIP',
          sessionAffinityConfig: { clientIP: { timeoutSeconds } },
        },
      });
      // Each request itself advances time by 1.2 s, so subtract that from the
      // interval.
      const askEvery = (ms: number, count: number) =>
        Array.from({ length: count }, () => {
          web.cluster.run(ms - 1_200);
          return web.ask();
        });
      const kept = askEvery(timeoutSeconds * 1_000 - 100, 6);
      assert.deepEqual(distinct(kept, 'outcome'), ['ok']);
      assert.equal(distinct(kept, 'endpoint').length, 1);
      const free = askEvery(timeoutSeconds * 1_000 + 100, 16);
      assert.ok(free.every((each) => ruleOf(each)?.by !== 'affinity'));
      assert.ok(distinct(free, 'endpoint').length > 1);
      const { endpoint } = web.ask();
      web.must(`delete pod ${endpoint}`);
      web.cluster.run(LAG_MICROS / 1_000);
      const next = web.ask();
      assert.equal(next.outcome, 'ok');
      assert.notEqual(next.endpoint, endpoint);
    }), RUNS);
  });
}
