// Describes members' states, inputs and actions for failure messages.

import type { Action, Input, Message, Position, Saved, State }
  from './contract.ts';

export function listed(words: readonly string[]): string {
  return words.length < 2 ? words.join()
    : `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`;
}

export function logText({ term, index }: Position): string {
  return index === 0 && term === 0 ? 'an empty log'
    : `a log up to index ${index} of term ${term}`;
}

export function savedText({ term, vote }: Saved): string {
  const given = vote === null ? 'no vote' : `a vote for ${vote}`;
  return `term ${term} with ${given}`;
}

export function stateText({ role, term }: State): string {
  return `a ${role} in term ${term}`;
}

function messageText(message: Message): string {
  const name = message.type === 'vote' ? 'a request for a vote'
    : message.type === 'heartbeat' ? 'a heartbeat'
      : message.type === 'outdated' ? '"outdated"'
        : message.isGranted ? 'a yes' : 'a no';
  return `${name} of term ${message.term}${
    message.type === 'vote' ? ` (${logText(message.last)})` : ''}`;
}

export function inputText(input: Input): string {
  return input.type === 'timeout' ? 'times out'
    : `gets ${messageText(input)} from ${input.from}`;
}

/** Describes actions in order, and combines the same message to several
 *  members. */
export function actionsText(actions: readonly Action[]): string {
  const groups: { readonly words: string; readonly to: string[] }[] = [];
  for (const action of actions) {
    const words = 'save' in action ? `saves ${savedText(action.save)}`
      : `sends ${messageText(action.send)}`;
    if (groups.at(-1)?.words !== words) groups.push({ words, to: [] });
    if ('to' in action) groups.at(-1)!.to.push(action.to);
  }
  return groups.map(({ words, to }) =>
    (to.length === 0 ? words : `${words} to ${listed(to)}`)).join(', then ');
}
