// Holds the learner's writes against the store: each raises the count by one,
// and changes nothing else.

import type { v1 } from '#engine';
import { seconds } from '#kit';
import type { Failure, Run } from '#kit';
import { configMapOf, isStored, ownWrites } from './journal.ts';
import type { Boarding, Step, Stored } from './journal.ts';
import { countIn, KEY } from './lines.ts';

/** Finds the first write that the server took and that did not add one. */
export function lostPassenger(
  run: Run, calls: readonly Boarding[],
): Failure | undefined {
  const steps = calls.flatMap((call) => call.steps)
    .toSorted((a, b) => a.entry.index - b.entry.index);
  const history = run.of('stored').filter(({ key, resource }) =>
    resource === 'configmaps' && key === KEY);
  const claimed = new Set<Stored>();
  for (const write of steps.filter(isStored)) {
    const stored = history.find(({ rv }) => String(rv) === write.version);
    if (stored === undefined) continue;
    // Writing what is there already is answered 200, and stores nothing.
    const isOwn = stored.by === run.actor && !claimed.has(stored)
      && stored.at >= write.entry.sentAt;
    claimed.add(stored);
    const over = isOwn ? history[history.indexOf(stored) - 1] : stored;
    const before = countIn(configMapOf(over?.after));
    const wanted = String(Number(before) + 1);
    if (isOwn && countIn(configMapOf(stored.after)) === wanted) continue;
    return {
      expected: `count ${wanted}: one more than the ${before} that was stored`,
      ...story(run, steps, write, over),
      at: write.at,
      entries: [write.line],
    };
  }
  return undefined;
}

/** Tells the read and the write of a call, and between them those of whoever
 *  has made the state `over`, which that write replaced. */
function story(
  run: Run, steps: readonly Step[], write: Step, over: Stored | undefined,
): Pick<Failure, 'happened' | 'look'> {
  const readOf = (of: Step): Step[] => steps
    .filter(({ by, isWrite, at, failure }) => by === of.by && !isWrite
      && failure === undefined && at <= of.sentAt).slice(-1);
  const [read] = readOf(write);
  const told = (...some: Step[]): string => `turnstile ${some
    .toSorted((a, b) => a.entry.index - b.entry.index)
    .map(({ line }) => line.text.replace(/, now .*/, '')).join('; ')}`;
  if (read === undefined || over === undefined
    || read.version === String(over.rv)) {
    return {
      happened: told(...readOf(write), write),
      look: 'how you make the new count from the one that this try has read',
    };
  }
  const rival = steps.find((step) => isStored(step) && step !== write
    && step.version === String(over.rv) && over.by === run.actor);
  return {
    happened: rival === undefined
      ? `${told(read)}; ${over.by} made version ${over.rv} at ${
        seconds(over.at / 1000)}; ${told(write)}`
      : told(read, ...readOf(rival), rival, write),
    look: write.basis === undefined
      ? `version ${read.version} was old by then, but the server can only `
        + 'refuse a write that carries the resourceVersion of its read'
      : 'whether count and version of your write come from the same read',
  };
}

/** Finds the first write that changed more than the count. */
export function otherChange(run: Run): Failure | undefined {
  for (const entry of ownWrites(run)) {
    const at = entry.at / 1000;
    if (entry.key !== KEY || entry.before === undefined) {
      return {
        expected: `no write but to the ${KEY} that is there`,
        happened: `you ${entry.before ? 'changed' : 'made'} ${entry.key}`,
        look: 'which object you write', at, entries: [entry],
      };
    }
    const before = partsOf(configMapOf(entry.before));
    const after = partsOf(configMapOf(entry.after));
    // Prefers the shortest path, which makes the plainest message.
    const name = [...before.keys(), ...after.keys()]
      .toSorted((a, b) => a.length - b.length)
      .find((each) => before.get(each) !== after.get(each));
    if (name === undefined) continue;
    const [was, is] = [before, after].map((parts) => cut(parts.get(name)));
    return {
      expected: was === undefined ? `no ${name}` : `${name} to stay ${was}`,
      happened: is === undefined
        ? 'your write took it away' : `your write set it to ${is}`,
      look: 'what your write keeps of the object that this try has read',
      at, entries: [entry],
    };
  }
  return undefined;
}

const VALUE_MAX = 40;

function cut(text: string | undefined): string | undefined {
  return text !== undefined && text.length > VALUE_MAX
    ? `${text.slice(0, VALUE_MAX)}…` : text;
}

/** Fields that each write changes. */
const FREE = [
  'data.count', 'metadata.resourceVersion', 'metadata.managedFields',
];

/** Gives the fields of an object as JSON, by paths such as 'data.captain'. */
function partsOf(object: Partial<v1.ConfigMap>): Map<string, string> {
  const parts = new Map<string, string>();
  const walk = (value: unknown, path: string): void => {
    if (FREE.includes(path) || value === undefined) return;
    if (typeof value !== 'object' || value === null || Array.isArray(value)) {
      parts.set(path, JSON.stringify(value));
      return;
    }
    for (const [name, part] of Object.entries(value)) {
      walk(part, path === '' ? name : `${path}.${name}`);
    }
  };
  walk(object, '');
  return parts;
}
