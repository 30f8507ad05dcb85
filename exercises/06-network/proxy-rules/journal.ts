// Finds each new connection through the node that uses the learner's rules.
// Checks the rule that the connection hit against the Service and its
// EndpointSlices at that time.

import type { discoveryv1, Key, Millis, v1 } from '#engine';
import { dueBy, storedIn } from '#kit';
import type { EntryOf, Failure, JournalEntry, RuleResults, Run } from '#kit';
import { addressOf, KEEPS_RULES, routingOf } from './driver.ts';
import type { Routing } from './driver.ts';
import { SERVICE_NAME } from './inputs/objects.ts';
import { faultAt, frontendsOf, invalidFault, LOOKS } from './model.ts';
import type { Fault, Frontend, RuleId } from './model.ts';

const SLICES = 'endpointslices.discovery.k8s.io';
/** How long a Service or EndpointSlice change may take to reach a node's rules:
 *  the watch delay, kube-proxy's sync interval, and one sync. */
const LAG_MS: Millis = 1_200;

/** Finds wrongly routed connections. Correctly routed ones never count as
 *  evidence for a check. Only the exhaustive test cases do. */
export function evaluatePackets(run: Run): RuleResults<RuleId> {
  const failures = new Map<RuleId, Failure>();
  const note = (
    fault: Fault, entry: JournalEntry, at: Millis, of = '',
  ): void => {
    const { suspects: [rule], expected, happened } = fault;
    if (failures.has(rule)) return;
    failures.set(rule, {
      expected: expected + of, happened, at, look: LOOKS[rule],
      entries: [entry],
    });
  };
  const invalid = run.of('says').find(({ actor, text }) =>
    actor === run.actor && text.startsWith(KEEPS_RULES));
  if (invalid !== undefined) {
    note(invalidFault(invalid.text.slice(KEEPS_RULES.length)),
      invalid, invalid.at / 1000);
  }
  const changes = changesIn(run);
  for (const entry of run.of('routed')) {
    // After `compile` returns an invalid result, the node's rules go stale. Do
    // not count that as a second mistake.
    if (invalid !== undefined && entry.at >= invalid.at) break;
    const at = entry.sentAt / 1000;
    const met = ruleHitBy(entry, nodeOf(run));
    const isSettled = (changes.get(entry.service) ?? []).every(({ from, to }) =>
      entry.at / 1000 < from || at > to);
    if (met === undefined || !isSettled) continue;
    const frontend = frontendAt(run, entry.service, met.address, at);
    const fault = frontend && faultAt(frontend, met.routing);
    if (fault) note(fault, entry, at, ` (Service ${entry.service})`);
  }
  return { failures, proven: new Set() };
}

function nodeOf({ actor }: Run): string {
  return actor.slice(actor.indexOf('/') + 1);
}

/** Returns the address of a request's first connection, and the routing of the
 *  rule that it hit. An established connection hits no rule. */
function ruleHitBy(
  { hops }: EntryOf<'routed'>, node: string,
): { address: string; routing: Routing | undefined } | undefined {
  const first = hops.findIndex(({ hop }) => hop === 'sends');
  const [sends, next] = [hops[first], hops[first + 1]];
  if (sends?.hop !== 'sends' || sends.node !== node) return undefined;
  const address = addressOf(sends);
  if (next?.hop === 'lost' && next.why === 'no route') {
    return { address, routing: undefined };
  }
  if (next?.hop !== 'rule') return undefined;
  const { cluster, local = cluster } = next.rules;
  const action = next.part === 'local' ? local : cluster;
  return { address, routing: routingOf(action) };
}

function frontendAt(
  run: Run, key: Key, address: string, at: Millis,
): Frontend | undefined {
  const service = run.objectAt<v1.Service>('services', key, at);
  return service && frontendsOf({
    services: [service], on: nodeOf(run),
    slices: run.objectsAt<discoveryv1.EndpointSlice>(SLICES, at),
  }).find((frontend) => frontend.address === address);
}

/** The period after a write to a Service or EndpointSlice during which the
 *  node's rules may still be stale. */
interface Change {
  readonly from: Millis;
  readonly to: Millis;
}

/** Returns the changes to each Service and its slices. The rules may stay stale
 *  while kube-proxy is down or paused. */
function changesIn(run: Run): ReadonlyMap<Key, readonly Change[]> {
  const changes = new Map<Key, Change[]>();
  const stored = storedIn(run, 'services', SLICES);
  for (const { resource, before, after, at } of stored) {
    const { namespace, name, labels } = (after ?? before)!.metadata;
    const key = `${namespace}/${
      resource === SLICES ? labels?.[SERVICE_NAME] : name}`;
    const from = at / 1000;
    if (!changes.has(key)) changes.set(key, []);
    changes.get(key)!.push({ from, to: dueBy(run, from, LAG_MS) });
  }
  return changes;
}
