// Test cases for `answer`. Each result is compared with the DNS zone in
// model.ts. A wrong result is attributed to the rule that it breaks.

import { cases } from '#kit';
import type { CaseFault } from '#kit';
import type { Learner } from './contract.ts';
import { inputs } from './inputs.ts';
import type { Case, Objects } from './inputs.ts';
import { NO_NAME, NO_RECORD, spelledOut, textOf } from './messages.ts';
import { LOOKS, Zone } from './model.ts';
import type { RuleId } from './model.ts';

export const suite = cases<Learner, Case, CaseFault<RuleId>>({
  inputs,
  run: (learner, { question, services, slices }) =>
    textOf(learner.answer(question, services, slices)),
  missingOutput: '',
  check(input, output, { index, outputs, broken, proven }) {
    const { question, role, first, offset, description } = input;
    const zone = zoneOf(input);
    // If the first query for a name got a wrong answer, skip the other queries
    // for that name, because they would show nothing new.
    if (offset > 0 && outputs[index - offset] !== textOf(zone.answer(first))) {
      return undefined;
    }
    const right = textOf(zone.answer(question));
    const rule = ruleOf(role, zone.ruleFor(question.name), right, output);
    // Code that returns NXDOMAIN for every name must not get credit for any
    // rule.
    if (output === right && right !== NO_NAME) proven.add(rule);
    if (output === right || broken.has(rule)) return undefined;
    return {
      rule,
      expected: `${spelledOut(right)} when asked for ${question.type} of ${
        question.name} (${description})`,
      happened: `your answer is ${spelledOut(output)}`,
      look: lookOf(rule, right, output),
      // If the mistake is choosing between NXDOMAIN and an empty answer, do not
      // point the learner at the function that built the records.
      ...rule === 'name-or-record' && { part: '' },
    };
  },
});

/** Caches one DNS zone per cluster. The `services` array works as the key,
 *  because all queries about one cluster share that array. */
const zones = new Map<Objects['services'], Zone>();

function zoneOf(cluster: Objects): Zone {
  const { services } = cluster;
  if (!zones.has(services)) zones.set(services, new Zone(cluster));
  return zones.get(services)!;
}

function lookOf(rule: RuleId, right: string, actual: string): string {
  // If the learner returned the wrong record instead of none, the Service
  // lookup may be right, so the hint also mentions the Service's fields.
  const isOtherRecord = rule === 'finds-service' && right.startsWith('A ')
    && /^(?:A|CNAME) /.test(actual);
  return isOtherRecord
    ? 'which Service you take for the name, and which of its fields you give'
    : LOOKS[rule];
}

function ruleOf(
  role: Case['role'], rule: RuleId, right: string, actual: string,
): RuleId {
  if (role === 'case') return 'finds-service';
  if (right === NO_NAME && actual === NO_RECORD) return 'name-or-record';
  return role === 'type' && rule !== 'gives-alias' ? 'name-or-record' : rule;
}
