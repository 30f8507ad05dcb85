// The checks that grade restarts (stage two of the kubelet), in the order in
// which they are reported. They all use the results of the test cases. The
// simulated cluster run is compared with a recording of a real cluster.

import { ruleChecks } from '#kit';
import { suite } from './cases.ts';

export const checks = ruleChecks({
  'honours-policy': 'Always runs a container again, OnFailure only after a '
    + 'failure, Never not at all.',
  'first-at-once': 'After its first end a container starts again at once.',
  'waits-double': 'Then it waits 10 s from its end, and each time twice as '
    + 'long, up to 300 s.',
  'calm-resets': 'After a run of more than 10 min it begins anew.',
  'phase-tells': 'The phase says whether a Pod has begun, goes on, or is over, '
    + 'and how it ended.',
}, (run) => (suite.ranIn(run) ? suite.results(run)
  : { failures: new Map(), proven: new Set() }));
