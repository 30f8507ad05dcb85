// The checks for the DNS server, in the order in which they are reported. Each
// one applies both to the test cases and to lookups in a cluster.

import { ruleChecks } from '#kit';
import { suite } from './cases.ts';
import { evaluateLookups } from './journal.ts';

export const checks = ruleChecks({
  'finds-service': 'The name of a Service, in its own namespace and in any '
    + 'case, stands for its cluster IP.',
  'ready-addresses': 'The name of a headless Service stands for the address '
    + 'of each ready endpoint, once.',
  'pod-names': 'Each ready endpoint has one name of its own before that of '
    + 'its Service.',
  'named-ports': 'Each named port has SRV records, which lead to the Service '
    + 'or to its ready endpoints.',
  'gives-alias': 'The name of an ExternalName Service is an alias, whatever '
    + 'type is asked for.',
  'name-or-record': 'A name without any record does not exist, and one '
    + 'without a record of the type asked for has an empty answer.',
}, (run) => (suite.ranIn(run) ? suite.results(run) : evaluateLookups(run)));
