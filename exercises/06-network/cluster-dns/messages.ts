// Answers as short texts, in which two that mean the same are equal. They come
// from a learner's function, so they may be anything.

import { describeMissing } from '#kit';
import type { Answer, DnsRecord } from './contract.ts';

export const SUFFIX = '.svc.cluster.local';
export const NO_NAME = 'NXDOMAIN';
export const NO_RECORD = 'an empty list';
/** Stands for the suffix, so that the text of a right answer is never cut. */
const SHORT = '~';
const NAME = /^[\w.-]{1,253}$/;
const ADDRESS = /^[\w.:]{1,45}$/;

/** Says what is amiss with something that is no answer at all. */
export function problemWith(given: unknown): string | undefined {
  if (given === NO_NAME) return undefined;
  if (!Array.isArray(given)) {
    return describeMissing(given) ?? `neither a list nor '${NO_NAME}'`;
  }
  return Array.from(given).every(isRecord) ? undefined
    : 'a list with something that is no record';
}

function isRecord(given: unknown): boolean {
  const { type, address, port, target } =
    (given ?? {}) as Readonly<Record<string, unknown>>;
  if (type === 'A') return typeof address === 'string' && ADDRESS.test(address);
  return typeof target === 'string' && NAME.test(target)
    && (type === 'CNAME' || (type === 'SRV' && Number.isInteger(port)));
}

/** Gives 'A 10.244.1.2, A 10.244.1.3', whatever the order of the records. */
export function textOf(given: Answer): string {
  const problem = problemWith(given);
  if (problem !== undefined || given === NO_NAME) return problem ?? NO_NAME;
  return given.map(recordText).sort().join(', ') || NO_RECORD;
}

function recordText(record: DnsRecord): string {
  if (record.type === 'A') return `A ${record.address}`;
  const name = targetOf(record);
  const short = name.endsWith(SUFFIX)
    ? name.slice(0, -SUFFIX.length) + SHORT : name;
  return record.type === 'SRV' ? `SRV ${record.port} ${short}`
    : `CNAME ${short}`;
}

/** Gives a record's target in small letters and without a final dot. */
export function targetOf({ target }: { readonly target: string }): string {
  return target.toLowerCase().replace(/\.$/, '');
}

export function spelledOut(text: string): string {
  return text.replaceAll(SHORT, SUFFIX) || 'nothing';
}
