// `npm run pins` reports the platforms for which npm has a newer Node release
// than the pinned one, within the same major version. Run it by hand: nothing
// notifies this project of security releases, and a test cannot do the check
// because tests must not use the network.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isNewer } from '../cli/pinned-node.mjs';
import { ROOT, run, say } from './say.mjs';

/**
 * Returns the newest published release with the pinned major version, or
 * undefined if none is newer than the pinned one.
 *
 * @param {string} pinned
 * @param {readonly string[]} published
 * @returns {string | undefined}
 */
export function successorOf(pinned, published) {
  const [line] = pinned.split('.');
  return published
    // Skip prereleases, which have a suffix after a dash.
    .filter((version) => version.startsWith(`${line}.`)
      && /^[\d.]+$/.test(version) && isNewer(version, pinned))
    .reduce((newest, version) => (newest === undefined
      || isNewer(version, newest) ? version : newest), undefined);
}

async function publishedOf(name) {
  const question = ['view', name, 'versions', '--json'];
  const { code, output } = await run('npm', question,
    { quiet: true, what: `asking for the versions of ${name}` });
  // For a single version, npm prints a string instead of an array.
  return code === 0 ? [JSON.parse(output)].flat() : undefined;
}

async function look() {
  const { optionalDependencies }
    = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const newer = [];
  for (const [name, pinned] of Object.entries(optionalDependencies)) {
    const published = await publishedOf(name);
    if (published === undefined) return 2;
    const successor = successorOf(pinned, published);
    say(` ${successor === undefined ? '✓' : '✗'} ${name.padEnd(22)} ${pinned}${
      successor === undefined ? '' : `   npm has ${successor}`}`);
    if (successor !== undefined) {
      newer.push(`optionalDependencies.${name}=${successor}`);
    }
  }
  if (newer.length === 0) return 0;
  say('\nTo pin what is newer:');
  say(`  npm pkg set ${newer.join(' ')}\n  npm install`);
  return 1;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  process.exitCode = await look();
}
