// Entry point of `npm run check`, `npm test` and `npm run test:long`. It has to
// work before anything is installed and on Node 20, so it only installs the
// packages and then starts the test runner on the pinned Node.
import { join } from 'node:path';
import { ensureInstalled } from './install.mjs';
import { run } from './say.mjs';

async function verify(args) {
  if (!await ensureInstalled()) return 1;
  const { code } = await run(
    'node', [join('scripts', 'test', 'main.ts'), ...args],
    { env: { CLUSTERWRIGHT_INSTALL_MS: String(performance.now()) } },
  );
  return code;
}

process.exitCode = await verify(process.argv.slice(2));
