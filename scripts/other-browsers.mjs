// The two other browsers that the long tier plays an exercise in: Firefox and
// WebKit, which is the engine of Safari. Playwright cannot drive the ones that
// a machine has, so tests/harness does.
import { existsSync } from 'node:fs';
import { installFromDebian } from './debian.mjs';

/** Each with the programs that it needs; the first is the one to drive. */
const BROWSERS = {
  Firefox: { programs: ['/usr/bin/firefox-esr'], packages: ['firefox-esr'] },
  WebKit: {
    programs: ['/usr/bin/WebKitWebDriver', '/usr/bin/Xvfb'],
    packages: ['webkit2gtk-driver', 'xvfb'],
  },
};

/**
 * The program that drives the browser, or why its tests are skipped.
 *
 * @param {keyof typeof BROWSERS} name
 * @returns {{ path: string, sentence?: undefined }
 *   | { path?: undefined, sentence: string }}
 */
export function otherBrowser(name) {
  const { programs, packages } = BROWSERS[name];
  if (programs.every((path) => existsSync(path))) return { path: programs[0] };
  return { sentence: `There is no ${name} that can be driven: install `
    + `Debian's ${packages.join(' and ')}.` };
}

/**
 * Installs what is missing, where that is possible. Gives a sentence for each
 * browser that could not be had; `isFault` if it should have been possible.
 *
 * @returns {Promise<{ sentence: string, isFault: boolean }[]>}
 */
export async function ensureOtherBrowsers() {
  const missing = [];
  for (const [name, { packages }] of Object.entries(BROWSERS)) {
    if (otherBrowser(name).path) continue;
    const outcome = await installFromDebian(packages);
    const { sentence } = otherBrowser(name);
    if (sentence) missing.push({ sentence, isFault: outcome === 'failed' });
  }
  return missing;
}
