// Fixes fast-check's seed so that property test failures are reproducible. `npm
// run test:long` uses a new seed on each run.

import fc from 'fast-check';

if (process.env['CLUSTERWRIGHT_LONG'] !== '1') {
  fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: 1 });
}
