// Says which object of one recording is which of the other. Given names pair
// by name; random names and equal siblings are assigned so that the entries
// fit best, owners before what they own.

import { align, type Alignment } from './align.ts';
import { assign } from './assign.ts';
import { gapsOf } from './gaps.ts';
import type { RecordedObject, RecordedObjects } from './objects.ts';
import { siblingNodes, siblingPods } from './interchangeable-objects.ts';

export interface ObjectPair {
  readonly real: RecordedObject;
  readonly ours: RecordedObject;
}

/** Pairs in the order in which the real objects first appear. */
export function pairObjects(
  real: RecordedObjects,
  ours: RecordedObjects,
): readonly ObjectPair[] {
  const pairs = new Map<string, string>();
  const taken = new Set<string>();
  const pair = (key: string, other: string) => {
    pairs.set(key, other);
    taken.add(other);
  };
  const siblings = new Set<string>();
  for (const keys of [
    ...siblingNodes(real.recording, ours.recording),
    ...siblingPods(real.recording),
  ]) {
    assignClass(among(real, keys), among(ours, keys), pair);
    for (const key of keys) siblings.add(key);
  }
  for (const object of real.objects.values()) {
    if (siblings.has(object.key)) continue;
    if (ours.objects.has(object.key)) pair(object.key, object.key);
  }
  // Owners come first: a class exists once its owners are paired.
  for (let paired = -1; paired !== pairs.size;) {
    paired = pairs.size;
    const classes = classesOf(real, ours, pairs, taken);
    for (const { reals, others } of classes) assignClass(reals, others, pair);
  }
  const result: ObjectPair[] = [];
  for (const object of real.objects.values()) {
    const other = ours.objects.get(pairs.get(object.key) ?? '');
    if (other !== undefined) result.push({ real: object, ours: other });
  }
  return result;
}

interface ObjectClass {
  readonly reals: RecordedObject[];
  readonly others: RecordedObject[];
}

/** The unpaired objects with random names, by resource and paired owner. */
function classesOf(
  real: RecordedObjects,
  ours: RecordedObjects,
  pairs: ReadonlyMap<string, string>,
  taken: ReadonlySet<string>,
): readonly ObjectClass[] {
  const classes = new Map<string, ObjectClass>();
  for (const object of real.objects.values()) {
    const owner = pairs.get(object.owner ?? '');
    if (!object.isRandom || pairs.has(object.key) || owner === undefined) {
      continue;
    }
    const name = `${object.resource} of ${owner}`;
    const found = classes.get(name) ?? { reals: [], others: [] };
    classes.set(name, found);
    found.reals.push(object);
  }
  for (const object of ours.objects.values()) {
    if (!object.isRandom || taken.has(object.key)) continue;
    classes.get(`${object.resource} of ${object.owner ?? ''}`)
      ?.others.push(object);
  }
  return [...classes.values()];
}

function assignClass(
  reals: readonly RecordedObject[],
  others: readonly RecordedObject[],
  pair: (key: string, other: string) => void,
): void {
  const worth = reals.map((object, row) => others.map((other, column) =>
    fitOf(object, other) - Math.abs(row - column) / ORDER));
  assign(worth).forEach((column, row) => {
    const other = others[column];
    if (other !== undefined) pair(reals[row]!.key, other.key);
  });
}

/** Equal fits go to the same place in the order of appearance; a power of two
 * keeps the sums exact. */
const ORDER = 4096;

/** A pause that agrees is worth as much as a hundredth of all facts. */
const PAUSE = 1;

function fitOf(real: RecordedObject, ours: RecordedObject): number {
  const { matches, score } = align(real.entries, ours.entries);
  const pauses = gapsOf(real.entries, ours.entries, matches);
  return score + PAUSE * pauses.filter((gap) => gap.agrees).length;
}

function among(
  objects: RecordedObjects, keys: readonly string[],
): RecordedObject[] {
  return keys.flatMap((key) => objects.objects.get(key) ?? []);
}

export function alignPair(pair: ObjectPair): Alignment {
  return align(pair.real.entries, pair.ours.entries);
}
