// Reads out of a run each new connection that came through the learner's node,
// and judges the rule that it met by the Service and its slices at that time.

import type { discoveryv1, Key, Millis, v1 } from '#engine';
import { dueBy, storedIn } from '#kit';
import type { EntryOf, Failure, JournalEntry, RuleResults, Run } from '#kit';
import { addressOf, fateOf, KEEPS_RULES } from './driver.ts';
import type { Fate } from './driver.ts';
import { SERVICE_NAME } from './inputs/objects.ts';
import { doorsOf, faultAt, LOOKS, oddFault } from './model.ts';
import type { Door, Fault, RuleId } from './model.ts';

const SLICES = 'endpointslices.discovery.k8s.io';
/** Time in which a change comes into the rules: the pause between two syncs,
 *  one sync, and the way of the news. */
const LAG_MS: Millis = 1_200;

/** Packets prove no check: questions do, which leave out no case. */
export function judgePackets(run: Run): RuleResults<RuleId> {
  const failures = new Map<RuleId, Failure>();
  const note = (fault: Fault, entry: JournalEntry, at: Millis, of = ''): void => {
    const { suspects: [rule], expected, happened } = fault;
    if (failures.has(rule)) return;
    failures.set(rule, {
      expected: expected + of, happened, at, look: LOOKS[rule],
      entries: [entry],
    });
  };
  const odd = run.of('says').find(({ actor, text }) =>
    actor === run.actor && text.startsWith(KEEPS_RULES));
  if (odd !== undefined) {
    note(oddFault(odd.text.slice(KEEPS_RULES.length)), odd, odd.at / 1000);
  }
  const changes = changesIn(run);
  for (const entry of run.of('routed')) {
    // Rules grow old after an answer that was none: no second mistake.
    if (odd !== undefined && entry.at >= odd.at) break;
    const at = entry.sentAt / 1000;
    const met = metBy(entry, nodeOf(run));
    const isSettled = (changes.get(entry.service) ?? []).every(({ from, to }) =>
      entry.at / 1000 < from || at > to);
    if (met === undefined || !isSettled) continue;
    const door = doorAt(run, entry.service, met.address, at);
    const fault = door && faultAt(door, met.fate);
    if (fault) note(fault, entry, at, ` (Service ${entry.service})`);
  }
  return { failures, proven: new Set() };
}

function nodeOf({ actor }: Run): string {
  return actor.slice(actor.indexOf('/') + 1);
}

/** Gives what a request's first connection asked for, and what the rule that it
 *  met does with all such. Standing connections meet no rule. */
function metBy(
  { hops }: EntryOf<'routed'>, node: string,
): { address: string; fate: Fate | undefined } | undefined {
  const first = hops.findIndex(({ hop }) => hop === 'sends');
  const [sends, next] = [hops[first], hops[first + 1]];
  if (sends?.hop !== 'sends' || sends.node !== node) return undefined;
  const address = addressOf(sends);
  if (next?.hop === 'lost' && next.why === 'no route') {
    return { address, fate: undefined };
  }
  if (next?.hop !== 'rule') return undefined;
  const { cluster, local = cluster } = next.rules;
  return { address, fate: fateOf(next.part === 'local' ? local : cluster) };
}

function doorAt(
  run: Run, key: Key, address: string, at: Millis,
): Door | undefined {
  const service = run.objectAt<v1.Service>('services', key, at);
  return service && doorsOf({
    services: [service], on: nodeOf(run),
    slices: run.objectsAt<discoveryv1.EndpointSlice>(SLICES, at),
  }).find((door) => door.address === address);
}

/** Times from a write until it has to be in the rules. */
interface Change {
  readonly from: Millis;
  readonly to: Millis;
}

/** Gives the changes of each Service and its slices. Rules may be old for as
 *  long as kube-proxy is away. */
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
