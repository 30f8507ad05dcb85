// The checks that grade probing (stage three of the kubelet), in the order in
// which they are reported.

import { ruleChecks } from '#kit';
import { resultsIn, suite } from './cases.ts';

export const checks = ruleChecks({
  'startup-holds-back': 'Until a container has started only its startup probe '
    + 'is asked.',
  'stops-in-time': 'Who has ended is not asked any more, nor a startup probe '
    + 'that has passed.',
  'keeps-its-time': 'The first ask comes after the delay, each next one a '
    + 'period later.',
  'ready-follows': 'A container is ready after enough successes in a row, and '
    + 'not any more after enough failures.',
  'comes-back': 'Who was not ready for a while may be ready again.',
  'restarts-the-dead': 'A container is given up after enough failures in a '
    + 'row, and never before.',
}, (run) => (suite.ranIn(run) ? resultsIn(run)
  : { failures: new Map(), proven: new Set() }));
