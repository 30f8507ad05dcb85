// Installs packages with apt-get when running as root on Debian.
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { run, say } from './say.mjs';

function isOnPath(command) {
  const folders = (process.env.PATH ?? '').split(delimiter);
  return folders.some((folder) => existsSync(join(folder, command)));
}

function quietly(command, args) {
  return run(command, args, {
    quiet: true,
    silent: true,
    what: [command, ...args].join(' '),
    env: { DEBIAN_FRONTEND: 'noninteractive' },
  });
}

let updated;

/**
 * Installs the packages. Returns 'not offered' if they are unavailable or we
 * are not root, and 'failed' if the installation itself fails.
 *
 * @param {readonly string[]} names
 * @returns {Promise<'installed' | 'failed' | 'not offered'>}
 */
export async function installFromDebian(names) {
  if (process.getuid?.() !== 0 || !isOnPath('apt-get')) return 'not offered';
  say(`Asking Debian for ${names.join(' and ')}.`);
  await (updated ??= quietly('apt-get', ['update', '-q']));
  for (const name of names) {
    const { code } = await quietly('apt-cache', ['show', name]);
    if (code !== 0) return 'not offered';
  }
  const { code } = await quietly('apt-get', [
    'install', '-y', '-q', '--no-install-recommends', ...names,
  ]);
  return code === 0 ? 'installed' : 'failed';
}
