// The checks for a node's Service rules, in the order in which they are
// reported. Each one applies both to the test cases and to connections in a
// cluster.

import { ruleChecks } from '#kit';
import { suite } from './cases.ts';
import { evaluatePackets } from './journal.ts';

export const checks = ruleChecks({
  'right-service': 'Each port of a Service with a cluster IP has one rule, '
    + 'made from all slices of that Service and from no others.',
  'right-port': 'Connections go to the number that an endpoint\'s own slice '
    + 'has for the name of the Service\'s port.',
  'ready-only': 'While an endpoint is ready, connections go to the ready '
    + 'ones and to no others.',
  'fair-shares': 'All endpoints that may receive get equal shares, and no '
    + 'connection is lost.',
  'refuses-at-once': 'Where nobody may receive, a client is refused and does '
    + 'not wait.',
  'last-resort': 'While none is ready, connections go to the endpoints that '
    + 'are terminating and still serving.',
  'stays-local': 'Under a Local policy connections stay on this node, and are '
    + 'dropped if only other nodes could take them.',
}, (run) => (suite.ranIn(run) ? suite.results(run) : evaluatePackets(run)));
