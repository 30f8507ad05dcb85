// Labels and captions for the stages of the API server's request pipeline.
import type { Guard } from '../../../engine/index.ts';
import { capital } from '../../client/capitalize.ts';
import type { Caption } from '../panel/panel.ts';
import type { Visit } from './request-result.ts';

interface Post {
  readonly name: string;
  /** The question that this stage of the API server's pipeline answers, such as
   *  'Who are you?' for authentication. */
  readonly asks: string;
  /** The label shown in the margin next to the YAML lines that this stage adds
   *  to the object. */
  readonly tag?: string;
}

/** The pipeline's stages, in order. */
export const POSTS: Readonly<Record<Guard, Post>> = {
  'authentication': { name: 'authentication', asks: 'Who are you?' },
  'authorization': { name: 'authorization', asks: 'May you do that?' },
  'defaulting': { name: 'defaults', asks: 'What is left out?', tag: 'default' },
  'mutating admission': {
    name: 'mutating admission', asks: 'What do we add?', tag: 'admission',
  },
  'validation': { name: 'validation', asks: 'Can this be?', tag: 'server' },
  'validating admission': {
    name: 'validating admission', asks: 'Do our rules allow it?',
  },
  'store': { name: 'etcd', asks: 'Is the name free?', tag: 'etcd' },
};

export const GUARDS = Object.keys(POSTS) as readonly Guard[];

export const WAITING: Caption = {
  says: 'A request waits at the door of the API server.',
  because: 'Choose who sends what. Guess how far it gets, then send it.',
};

/** Returns the stage that rejected the request, or undefined if it was
 *  stored. */
export function refuserOf({ passed }: Visit): Guard | undefined {
  return GUARDS.find((guard) => !passed.includes(guard));
}

/** Cuts 'system:serviceaccount:default:viewer' down to 'viewer'. */
function shortUser(user = ''): string {
  return user.slice(user.lastIndexOf(':') + 1);
}

function addedBy({ lines }: Visit, guard?: Guard): number {
  return lines.filter(({ by }) => (
    guard === undefined ? by !== undefined : by === guard)).length;
}

/** Summarizes what a stage did with a request that it accepted. */
export function deedOf(visit: Visit, guard: Guard): string {
  const added = addedBy(visit, guard);
  switch (guard) {
    case 'authentication': return shortUser(visit.user);
    case 'defaulting': case 'mutating admission':
      return added === 0 ? 'nothing' : `+${added} line${added > 1 ? 's' : ''}`;
    case 'store': return `${visit.code} Created`;
    default: return 'yes';
  }
}

export function visitTold(visit: Visit): Caption {
  const { code, refusal, user, passed, lines } = visit;
  const guard = refuserOf(visit);
  if (guard === undefined) {
    return {
      says: `*${code} Created.* All guards let it pass, and it has grown.`,
      because: `Of the ${lines.length} lines that are stored, you did not `
        + `send ${addedBy(visit)}.`,
    };
  }
  const known = user === undefined ? 'The server does not know who asks.'
    : `It came from ${user}.`;
  return {
    says: `*${code} ${refusal?.reason}.* ${
      capital(POSTS[guard].name)} says no.`,
    because: passed.includes('defaulting')
      ? `The ${passed.length} guards before had let it pass. Nothing is stored.`
      : `${known} Nobody has read the manifest.`,
  };
}
