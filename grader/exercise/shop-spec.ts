// Schema of what an exercise says about the ferry shop: a cluster of two
// machines in which the learner's component works once it has passed.

import { z } from 'zod';
import type { ScenarioSpec } from './exercise.ts';
import { parseDuration } from '../scenario/duration.ts';
import { readStep } from '../scenario/read.ts';
import { DEED_NAMES } from './shop-actions.ts';
import { SHOP_FILES } from './shop-manifests.ts';

const duration = z.string().refine(
  (text) => parseDuration(text) !== undefined,
  'expected a duration such as 60s or 5m',
);
const deed = z.enum(DEED_NAMES);

/**
 * Blanks of a sentence. `old`: the counter that the component was last busy
 * with · `new`: the one that the last deed is about, `machine`: its machine,
 * `there`: passengers who bought a ticket there since · `places`: which
 * counters were sent where · `after`: time until the component's last deed,
 * `waits`: until each · `sold`: passengers who bought a ticket anywhere since,
 * `vain`: the others.
 */
const BLANKS = [
  'old', 'new', 'machine', 'places', 'after', 'waits', 'there', 'sold', 'vain',
] as const;
export type Blank = typeof BLANKS[number];

const sentence = z.string().min(1).max(300).refine(
  (text) => [...text.matchAll(/\{(\w+)\}/g)].every(([, name]) =>
    BLANKS.some((known) => known === name)),
  `expected only {${BLANKS.join('}, {')}} in braces`,
);

export const shopSchema = z.strictObject({
  /** 'kubelet': "Your kubelet is on duty." */
  name: z.string().min(1).max(30),
  /** Names this exercise's part of the cluster in a word or two. */
  part: z.string().min(1).max(12),
  /** Slot of the learner's component; by default the exercise's own. */
  slot: z.string().optional(),
  /** Options of the command `cluster` that the slot needs: 'dns=pods'. */
  cluster: z.string().regex(/^[\w=. -]{1,100}$/).optional(),
  /** Component that writes the deeds, if the learner's writes nothing and only
   *  makes them possible. */
  through: z.string().optional(),
  /** Steps of a scenario, which may apply the shop's own files. */
  steps: z.array(z.string().max(400)).min(1).max(20),
  /** Time at which the picture begins; `run` is the one at which it ends. */
  from: duration,
  run: duration,
  /** Deeds that the learner's component has to do, in this order. */
  deeds: z.array(deed).min(1).max(5),
  /** Deeds that have to follow, whoever does them. */
  then: z.array(deed).max(5).default([]),
  /** Tells what it did, after the headline "Your kubelet is on duty." */
  says: sentence,
});

export type ShopSpec = z.output<typeof shopSchema>;

const FIXTURE = 'solo epoch=2026-12-01T00:00:00Z';
export const SEED = 1;

function fixtureOf({ cluster }: ShopSpec): string {
  return cluster === undefined ? FIXTURE : `${FIXTURE} ${cluster}`;
}

export function shopScenario(shop: ShopSpec): ScenarioSpec {
  const { steps, run } = shop;
  return {
    name: 'ferry-shop', fixture: fixtureOf(shop), run, seeds: [SEED], steps,
    files: SHOP_FILES,
  };
}

/** `kubectl -n ferry apply -f tickets.yaml` reads a file of the shop. */
const FILE = /(?<=-f )[\w-]+\.yaml$/;

/** Writes the shop as a session of /cluster/, with the learner's `file` in
 *  `slot`. No two commands of a session have the same time. */
export function shopText(
  shop: ShopSpec, { slot, file }: { slot: string; file: string },
): string {
  let last = -1;
  const deeds = shop.steps.map((step) => {
    const { at = 0, text } = readStep(step);
    last = Math.max(last + 1, at);
    const manifest = SHOP_FILES[FILE.exec(text)?.[0] ?? ''];
    return `at ${last / 1_000}s ${manifest === undefined ? text
      : `${text.replace(FILE, '-')}\n${manifest.trimEnd()}`}`;
  });
  return [
    '# The ferry shop\n# Two machines sell tickets, and a part of yours is on '
      + 'duty.', `use slot=${slot} file=${file}`,
    `cluster ${fixtureOf(shop)} seed=${SEED}`, ...deeds,
  ].join('\n\n');
}
