// Netfilter, as far as kube-proxy's rules need it: follows the first packet of
// a connection through chains, along every way that chance can take. It shares
// no code with the engine, so that it can judge the engine.

/** Packet on one of its ways. */
export interface Flow {
  readonly source: string;
  readonly ip: string;
  readonly port: number;
  /** Protocol in small letters. */
  readonly protocol: string;
  /** Probability that the packet takes this way. */
  readonly chance: number;
  /** Names of the lists of clients that have its sender. */
  readonly lists: readonly string[];
  /** Time-out of the list by which a rule has known the sender. */
  readonly knownSeconds?: number;
  readonly isMarked?: boolean;
  readonly isTranslated?: true;
  readonly isMasqueraded?: true;
  readonly end?: 'refused' | 'dropped';
}

/** 'on' asks the rule's next clause, and 'next' the chain's next rule. 'done'
 *  leaves all chains up to the hook's. */
export type Verdict = 'on' | 'next' | 'return' | 'done'
  | { readonly jump: string } | { readonly goto: string };
export type Way = readonly [Flow, Verdict];
/** Match or action within a rule. */
export type Clause = (flow: Flow) => readonly Way[];
export type Rule = readonly Clause[];
/** Patterns of clauses, each with what makes the clause of its groups. */
export type Grammar = readonly (readonly [
  RegExp, (...groups: string[]) => Clause,
])[];

export interface Ruleset {
  readonly chains: ReadonlyMap<string, readonly Rule[]>;
  /** Gives the chains at a hook such as 'prerouting', in their order. */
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

/** Tells whether an address is in a range, or is that address. */
export function isWithin(range: string, ip: string): boolean {
  const [network = '', length = '32'] = range.split('/');
  const bits = (address: string): string => address.split('.')
    .map((part) => Number(part).toString(2).padStart(8, '0')).join('')
    .slice(0, Number(length));
  return bits(network) === bits(ip);
}

/** Throws at the first word that the grammar lacks, so that no rule is
 *  understood by half. */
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

/** Gives what may become of a packet at the node that has `nodeIP`. */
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

/** Gives the ways out of a chain, each with 'return' or 'done'. */
function walk(rules: Ruleset, chain: string, flow: Flow): readonly Way[] {
  const found = rules.chains.get(chain);
  if (found === undefined) throw new Error(`expected a chain ${chain}`);
  let ways: readonly Way[] = [[flow, 'next']];
  for (const rule of found) {
    ways = ways.flatMap((way) =>
      (way[1] === 'next' ? apply(rules, rule, way[0]) : [way]));
  }
  return ways.map(([after, verdict]) =>
    [after, verdict === 'done' ? 'done' : 'return']);
}

function apply(rules: Ruleset, rule: Rule, flow: Flow): readonly Way[] {
  const [clause, ...rest] = rule;
  if (clause === undefined) return [[flow, 'next']];
  return clause(flow).flatMap(([after, verdict]): readonly Way[] => {
    if (verdict === 'on') return apply(rules, rest, after);
    if (typeof verdict === 'string') return [[after, verdict]];
    if ('goto' in verdict) return walk(rules, verdict.goto, after);
    return walk(rules, verdict.jump, after).map(([back, how]) =>
      [back, how === 'done' ? 'done' : 'next']);
  });
}
