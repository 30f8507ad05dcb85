// Provides the real kubectl for tests: the one on the PATH if it is version
// 1.36, or else one built with Go from tests/harness/kubectl/.
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, renameSync } from 'node:fs';
import { devNull } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { ROOT } from './say.mjs';

const [MAJOR, MINOR, PATCH] = ['1', '36', '2'];
const VERSION = `v${MAJOR}.${MINOR}.${PATCH}`;
const SOURCE = join(ROOT, 'tests', 'harness', 'kubectl');
const BUILT = join(ROOT, 'node_modules', '.cache', 'kubectl', VERSION,
  process.platform === 'win32' ? 'kubectl.exe' : 'kubectl');
const STAMP = '-X k8s.io/component-base/version';

const execute = promisify(execFile);

/**
 * Finds or builds kubectl. Otherwise `sentence` explains why its tests are
 * skipped, and `isFault` is true if Go is installed but the build failed.
 *
 * @returns {Promise<{ path: string, sentence?: undefined, isFault?: undefined }
 *   | { path?: undefined, sentence: string, isFault: boolean }>}
 */
export async function ensureKubectl() {
  if (await isOnPath()) return { path: 'kubectl' };
  if (existsSync(BUILT)) return { path: BUILT };
  try {
    await build();
    return { path: BUILT };
  } catch (error) {
    const hasGo = error.code !== 'ENOENT';
    return {
      isFault: hasGo,
      sentence: `There is no kubectl ${MAJOR}.${MINOR} on the path, and ${hasGo
        ? `Go could not build one: ${error.stderr?.trim().split('\n').at(-1)}`
        : 'no Go to build one: install either.'}`,
    };
  }
}

async function isOnPath() {
  try {
    // Some vendors' builds of kubectl contact the current cluster to get its
    // version. An empty kubeconfig prevents that.
    const { stdout } = await execute('kubectl', ['version', '--client'],
      { env: { ...process.env, KUBECONFIG: devNull } });
    return stdout.includes(`Client Version: v${MAJOR}.${MINOR}.`);
  } catch {
    return false;
  }
}

async function build() {
  const own = `${BUILT}.${process.pid}`;
  mkdirSync(dirname(BUILT), { recursive: true });
  // Disabling optimizations shortens the build, and tests do not need them.
  await execute('go', [
    'build', '-trimpath', '-buildvcs=false', '-gcflags=all=-N -l',
    `-ldflags=-s -w ${STAMP}.gitVersion=${VERSION} ${STAMP}.gitMajor=${MAJOR} ${
      STAMP}.gitMinor=${MINOR}`, '-o', own, '.',
  ], { cwd: SOURCE, env: { ...process.env, CGO_ENABLED: '0' } });
  renameSync(own, BUILT);
}
