// Fixes fast-check's seed so that property test failures are reproducible. The
// long test tier uses a new seed on each run.

import fc from 'fast-check';

if (process.env['CLUSTERWRIGHT_LONG'] !== '1') {
  fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: 1 });
}
