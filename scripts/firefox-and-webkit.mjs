// Finds or installs Firefox and WebKit (Safari's engine), in which `npm run
// test:long` runs an exercise. Playwright cannot drive system-installed builds
// of these browsers, so tests/harness has its own drivers for them.
import { existsSync } from 'node:fs';
import { installFromDebian } from './apt-install.mjs';

/** Each browser's programs and Debian packages. Tests drive the first
 *  program. */
const BROWSERS = {
  Firefox: { programs: ['/usr/bin/firefox-esr'], packages: ['firefox-esr'] },
  WebKit: {
    programs: ['/usr/bin/WebKitWebDriver', '/usr/bin/Xvfb'],
    packages: ['webkit2gtk-driver', 'xvfb'],
  },
};

/**
 * Returns the program to launch, or the reason to skip the browser's tests.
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
 * Installs missing browsers if possible. Returns a message for each one that is
 * still missing, with `isFault` set if its installation was tried and failed.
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
