// A minimal netfilter interpreter for kube-proxy's rules. It traces a
// connection's first packet through the chains, following every branch of a
// random choice. It shares no code with the simulated kube-proxy, so it is an
// independent check.

/** The state of a packet on one possible path through the rules. */
export interface Flow {
  readonly source: string;
  readonly ip: string;
  readonly port: number;
  /** The protocol, in lowercase. */
  readonly protocol: string;
  /** The probability that the packet takes this path. */
  readonly chance: number;
  /** The session affinity lists that contain the packet's source address. */
  readonly lists: readonly string[];
  /** The timeout of the affinity list in which a rule found the source
   *  address. */
  readonly knownSeconds?: number;
  readonly isMarked?: boolean;
  readonly isTranslated?: true;
  readonly isMasqueraded?: true;
  readonly end?: 'refused' | 'dropped';
}

/** How rule evaluation continues after a clause (one match or action). 'on'
 *  goes to the rule's next clause, and 'next' to the chain's next rule. 'done'
 *  exits all chains, including the hook's base chain. */
export type Verdict = 'on' | 'next' | 'return' | 'done'
  | { readonly jump: string } | { readonly goto: string };
export type Branch = readonly [Flow, Verdict];
/** One match or action within a netfilter rule. */
export type Clause = (flow: Flow) => readonly Branch[];
export type Rule = readonly Clause[];
/** Pairs of a clause's pattern and a function that builds the clause from the
 *  pattern's capture groups. */
export type Grammar = readonly (readonly [
  RegExp, (...groups: string[]) => Clause,
])[];

export interface Ruleset {
  readonly chains: ReadonlyMap<string, readonly Rule[]>;
  /** Returns the base chains of a hook such as 'prerouting', in priority
   *  order. */
  at(hook: string): readonly string[];
}

export const when = (holds: (flow: Flow) => boolean): Clause => (flow) =>
  [[flow, holds(flow) ? 'on' : 'next']];
export const does = (change: Partial<Flow>, verdict: Verdict): Clause =>
  (flow) => [[{ ...flow, ...change }, verdict]];
export const translates = (ip: string, port: string): Clause =>
  does({ ip, port: Number(port), isTranslated: true }, 'done');
export const notes = (list: string): Clause => (flow) =>
  [[{ ...flow, lists: [...flow.lists, list] }, 'on']];
export const knows = (list: string, knownSeconds: number): Clause => (flow) =>
  [flow.lists.includes(list) ? [{ ...flow, knownSeconds }, 'on']
    : [flow, 'next']];

/** Whether `ip` is in `range`, which is a CIDR or a single address. */
export function isWithin(range: string, ip: string): boolean {
  const [network = '', length = '32'] = range.split('/');
  const bits = (address: string): string => address.split('.')
    .map((part) => Number(part).toString(2).padStart(8, '0')).join('')
    .slice(0, Number(length));
  return bits(network) === bits(ip);
}

/** Parses a rule. Throws on any unknown clause, so that no rule is only partly
 *  interpreted. */
export function readRule(text: string, grammar: Grammar): Rule {
  const clauses: Clause[] = [];
  for (let rest = text.trim(); rest !== '';) {
    const [pattern, make] = grammar.find(([each]) => each.test(rest)) ?? [];
    const [read, ...groups] = pattern?.exec(rest) ?? [];
    if (read === undefined || make === undefined) {
      throw new Error(`expected a clause of a rule, found "${rest}"`);
    }
    clauses.push(make(...groups));
    rest = rest.slice(read.length).trimStart();
  }
  return clauses;
}

/** Returns every possible result for a packet on the node with IP `nodeIP`. */
export function follow(
  rules: Ruleset,
  packet: Flow,
  nodeIP: string,
): readonly Flow[] {
  const through = (hooks: readonly string[], first: Flow): readonly Flow[] =>
    hooks.flatMap((hook) => rules.at(hook)).reduce(
      (flows, chain) => flows.flatMap((flow) => (flow.end ? flow
        : walk(rules, chain, flow).map(([after]) => after))), [first]);
  const isOwn = packet.source === nodeIP;
  return through([isOwn ? 'output' : 'prerouting'], packet).flatMap((flow) => {
    if (flow.ip === nodeIP) return through(['input'], flow);
    return through([...isOwn ? [] : ['forward'], 'postrouting'], flow);
  });
}

/** Returns every path through a chain, each ending in 'return' or 'done'. */
function walk(rules: Ruleset, chain: string, flow: Flow): readonly Branch[] {
  const found = rules.chains.get(chain);
  if (found === undefined) throw new Error(`expected a chain ${chain}`);
  let ways: readonly Branch[] = [[flow, 'next']];
  for (const rule of found) {
    ways = ways.flatMap((way) =>
      (way[1] === 'next' ? apply(rules, rule, way[0]) : [way]));
  }
  return ways.map(([after, verdict]) =>
    [after, verdict === 'done' ? 'done' : 'return']);
}

function apply(rules: Ruleset, rule: Rule, flow: Flow): readonly Branch[] {
  const [clause, ...rest] = rule;
  if (clause === undefined) return [[flow, 'next']];
  return clause(flow).flatMap(([after, verdict]): readonly Branch[] => {
    if (verdict === 'on') return apply(rules, rest, after);
    if (typeof verdict === 'string') return [[after, verdict]];
    if ('goto' in verdict) return walk(rules, verdict.goto, after);
    return walk(rules, verdict.jump, after).map(([back, how]) =>
      [back, how === 'done' ? 'done' : 'next']);
  });
}
