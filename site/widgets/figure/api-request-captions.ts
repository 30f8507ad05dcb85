// Captions for API requests that succeed, are rejected, are lost or time out.
import type { EntryOf } from '../../../engine/index.ts';
import { capital } from '../../client/capitalize.ts';
import { shortKey } from './object-cards.ts';
import type { Captions } from './figure-data.ts';
import { called, quoted } from './component-names.ts';

export function requestTelling(
  entry: EntryOf<'request'>, yours?: string,
): Captions {
  const { actor, code, message = '', reason, request, key } = entry;
  const who = capital(called(actor, yours));
  const name = request.verb === 'list' ? request.resource : shortKey(key);
  const what = `${request.verb} ${name}`;
  if (code === 0) {
    return {
      travel: 'lost', sheet: what, doing: 'gets no answer',
      says: `${who} gets no answer.`,
      because: 'It cannot know whether its request has arrived.',
    };
  }
  if (code < 400) {
    return {
      travel: 'writes', sheet: what, doing: 'has its answer',
      says: `${who} has the answer to its request.`,
    };
  }
  if (reason === 'Timeout') {
    const seconds = Math.round((entry.at - entry.sentAt) / 1_000_000);
    return {
      travel: 'times out', sheet: what, doing: 'has waited in vain',
      says: `${who} has waited ${seconds} s in vain to ${request.verb} *${
        name}*.`,
      because: quoted(message),
    };
  }
  // A 409 Conflict does not always mean a stale resourceVersion: bindings and
  // failed preconditions cause it too. The message tells them apart.
  if (reason === 'Conflict' && message.includes('has been modified')) {
    return {
      travel: 'refused', sheet: what, doing: 'has an old copy',
      says: `${who} is refused: its copy of *${shortKey(key)}* is out of date.`,
      because: '409 Conflict. Somebody has written since that copy was read.',
    };
  }
  return {
    travel: 'refused', sheet: what, doing: 'is refused',
    says: `${who} is refused${reason === undefined ? '' : `: ${reason}`}.`,
    because: quoted(message),
  };
}
