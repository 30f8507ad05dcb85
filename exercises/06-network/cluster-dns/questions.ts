// Questions that your function is asked without a cluster: names that exist and
// names that nearly do, about each small cluster of drafts.ts.

import { combinations, deepFreeze } from '#kit';
import type { Question } from './contract.ts';
import { CHANGES, KINDS, objectsOf, PLAIN } from './drafts.ts';
import type { Draft, Objects } from './drafts.ts';
import { SUFFIX } from './texts.ts';

export interface Given extends Objects {
  readonly question: Question;
}

export interface Asked extends Given {
  /** Cluster in words. */
  readonly words: string;
  /** 'first' asks for the type that a name of this form has. The others follow
   *  it about the same name: for another type, or in capitals. */
  readonly role: 'first' | 'type' | 'case';
}

/** Labels before the name of db that are asked about in every cluster. */
const USUAL = [
  '', 'db-0.', 'db-1.', 'db-4.', '10-244-1-3.', '_sql._tcp.', '_stats._udp.',
];
/** Labels that are asked about in clusters with few changes. */
const ODD = [
  '10-244-1-2.', 'pod-2.', 'db.', '_tcp.', '_sql.', '_sql._udp.', '_._tcp.',
  '_stats._tcp.', '_sql-ro._tcp.', '_undefined._tcp.', '_5432._tcp.',
  'sql.tcp.', 'xsql.xtcp.', '_tcp._sql.', 'x.db-0.', 'db-0.x.',
  'x._sql._tcp.', '_sql._tcp.db-0.', '_sql._sctp.',
  // One label is a little off, and all others are right.
  'db-01.', 'xdb-0.', '10-244-1-23.', 'sql._tcp.', 'xsql._tcp.', '_sql.tcp.',
  '_sql.xtcp.', '_sq._tcp.', '_sql._tcpx.',
];
const TYPES = ['A', 'AAAA', 'SRV', 'CNAME', 'TXT'];
/** Number of kinds of Service, from the first, that get two changes at once. */
const MAIN_KINDS = 2;

/** Gives them in the same order each time, those with fewer changes first. */
export function* questions(): Generator<Asked> {
  let serial = 0;
  for (const changes of combinations(CHANGES, 2)) {
    for (const [i, [kind, spec]] of KINDS.entries()) {
      const most = i < MAIN_KINDS ? 2 : 1;
      if (changes.length > most) continue;
      const isSmall = changes.length < most;
      const draft = changes.reduce((made: Draft, [, change]) =>
        ({ ...made, ...change(made) }), { ...PLAIN, spec });
      const words = [
        `db ${kind}, with the port sql 5432/TCP and a slice with db-0 at `
          + '10.244.1.2:6432', ...changes.map(([said]) => said),
      ].join('; ');
      serial += 1;
      const objects = deepFreeze(objectsOf(draft, serial));
      for (const [name, isDeep] of namesIn(draft, isSmall)) {
        for (const [question, role] of about(name + SUFFIX, isDeep)) {
          yield { ...objects, question, words, role };
        }
      }
    }
  }
}

/** Gives each name, and whether more than its own type is asked of it. */
function namesIn(
  { namespace }: Draft, isSmall: boolean,
): readonly (readonly [string, boolean])[] {
  const db = `db.${namespace}`;
  const usual = [...USUAL.map((labels) => labels + db), 'db.island'];
  const odd = [
    ...ODD.map((labels) => labels + db), `db-2.${namespace}`, `d.${namespace}`,
    `${namespace}.db`, `${db}.default`, 'db.default', 'db-0.db.island',
    '_sql._tcp.db.island', `x${db}`,
  ];
  return [
    ...usual.map((name) => [name, isSmall] as const),
    ...isSmall ? odd.map((name) => [name, false] as const) : [],
  ];
}

function* about(
  name: string, isDeep: boolean,
): Generator<readonly [Question, Asked['role']]> {
  const isOfPort = name.split('.').length > 6;
  const type = isOfPort ? 'SRV' : 'A';
  yield [{ name, type }, 'first'];
  const others = isDeep ? TYPES : isOfPort ? ['A'] : [];
  for (const other of others.filter((each) => each !== type)) {
    yield [{ name, type: other }, 'type'];
  }
  if (isDeep) yield [{ name: name.toUpperCase(), type }, 'case'];
}
