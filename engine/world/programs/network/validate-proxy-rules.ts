// Validates a kube-proxy rule update before netfilter applies it, because
// learner code can send anything.
// Upstream: the parsers of iptables-restore and nft.

import { PROXY_MODES } from '../../../machinery/packets/service-rules.ts';
import type { RuleChange, ServiceRules, Target }
  from '../../../machinery/packets/service-rules.ts';

type Check = (value: unknown) => boolean;

/** The longest valid string: a namespace, a slash and a Pod name. */
const TEXT_MAX = 317;
const PORT_MAX = 65_535;
/** The longest session affinity that the API server accepts, one day. */
const AFFINITY_SECONDS_MAX = 86_400;

/** Accepts only printable ASCII, so that a value cannot inject lines into the
 *  printed rules. */
const text: Check = (value) => typeof value === 'string'
  && value.length <= TEXT_MAX && !/[^ -~]/.test(value);
const upTo = (most: number): Check => (value) => typeof value === 'number'
  && Number.isInteger(value) && value >= 0 && value <= most;
const port = upTo(PORT_MAX);
const oneOf = (...values: readonly unknown[]): Check => (value) =>
  values.includes(value);
const optional = (check: Check): Check => (value) =>
  value === undefined || check(value);
/** Uses findIndex to also check the holes of a sparse array, which `every`
 *  skips. */
const listOf = (check: Check): Check => (value) =>
  Array.isArray(value) && value.findIndex((each) => !check(each)) < 0;

/** Checks an object's fields. Unknown fields are rejected, because accepted
 *  values are stored in the simulation's event log. */
function record<T>(fields: Readonly<Record<keyof T, Check>>): Check {
  const checks = Object.entries<Check>(fields);
  return (value) => typeof value === 'object' && value !== null
    && Object.keys(value).every((name) => Object.hasOwn(fields, name))
    && checks.every(([name, check]) =>
      check((value as Record<string, unknown>)[name]));
}

const targets = listOf(record<Target>({
  ip: text, port, pod: optional(text),
  chance: (value) => typeof value === 'number' && value >= 0 && value <= 1,
}));
const action: Check = (value) =>
  value === 'reject' || value === 'drop' || targets(value);
const texts = optional(listOf(text));
const flag = oneOf(true, undefined);

const change = record<RuleChange>({
  mode: oneOf(...PROXY_MODES), isFull: oneOf(true, false), remove: listOf(text),
  put: listOf(record<ServiceRules>({
    service: text, portName: text, protocol: oneOf('TCP', 'UDP', 'SCTP'),
    clusterIP: text, port, cluster: action, local: optional(action),
    isInternalLocal: flag, isExternalLocal: flag, nodePort: optional(port),
    externalIPs: texts, loadBalancerIPs: texts, sourceRanges: texts,
    healthCheckNodePort: optional(port),
    affinitySeconds: optional(upTo(AFFINITY_SECONDS_MAX)),
  })),
});

export function isRuleChange(value: unknown): value is RuleChange {
  return change(value);
}
