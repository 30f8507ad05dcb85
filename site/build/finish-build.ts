// An Astro integration that warns about a missing COURSE_URL when the build
// starts, and adds the build ID and the service worker when it finishes.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import blankTypes from 'ts-blank-space';
import { BUILD_MARK } from './build-id-placeholder.ts';
import { NO_ADDRESS } from './course-url.ts';
import { checkOfflineBudget, offlineBudget } from './offline-budget.ts';

const WORKER = 'service-worker.js';
/** The 404 page is not cached offline. Web servers use it for missing URLs but
 *  rarely serve it when it is requested directly. */
const NOT_FOUND = '404.html';
/** Preview images and short links are only for sharing, so they are not cached
 *  offline. */
const FOR_CHATS = /^(cards|q|x)\//;
const SOURCE = new URL(
  '../service-worker/service-worker.ts', import.meta.url,
);
/** Matches files that keep their names across builds, and so are fetched with
 *  the build ID in the URL. Any other file that contains the build ID is a
 *  page. */
const VERSIONED = /^sandbox\.html$|\.json$/;

/** Lists the folder's files as sorted relative paths with forward slashes.
 *  Skips the service worker, link preview images and short links. Also skips
 *  dotfiles, which configure the web server and are not served. */
function filesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .map((path) => path.slice(join(folder, sep).length).replaceAll(sep, '/'))
    .filter((path) => path !== WORKER && !/(^|\/)\./.test(path))
    .filter((path) => !FOR_CHATS.test(path))
    .sort();
}

/** Computes the build ID as a hash of the files' paths and contents. */
function idOf(folder: string, files: readonly string[]): string {
  const hash = createHash('sha256');
  for (const file of files) {
    const content = createHash('sha256')
      .update(readFileSync(join(folder, file))).digest('hex');
    hash.update(`${file} ${content}\n`);
  }
  return hash.digest('hex').slice(0, 12);
}

/** Replaces the placeholder in a file with the build ID. Returns false if the
 *  file has no placeholder. */
function mark(path: string, id: string): boolean {
  if (!/\.(html|json)$/.test(path)) return false;
  const text = readFileSync(path, 'utf8');
  if (!text.includes(BUILD_MARK)) return false;
  writeFileSync(path, text.replaceAll(BUILD_MARK, id));
  return true;
}

/** Returns a file's URL relative to the site root: course/index.html becomes
 *  course/. */
function addressOf(file: string): string {
  return file.replace(/(^|\/)index\.html$/, '$1');
}

/** Writes the build ID into the built site and generates the service worker.
 *  Returns the ID. */
export function finishBuild(folder: string): string {
  const files = filesIn(folder);
  const id = idOf(folder, files);
  const marked = files.filter((file) => mark(join(folder, file), id));
  const others = files.filter((file) => !marked.includes(file));
  const kept = marked.filter((file) => file !== NOT_FOUND);
  writeFileSync(join(folder, WORKER), [
    `const BUILD = '${id}';`,
    `const FILES = ${JSON.stringify(others.map(addressOf))};`,
    `const MARKED = ${JSON.stringify(kept.map((file) => (
      VERSIONED.test(file) ? `${file}?v=${id}` : addressOf(file)
    )))};`,
    blankTypes(readFileSync(SOURCE, 'utf8')),
  ].join('\n'));
  return id;
}

/** The files of a finished build that the service worker stores. */
export function offlineFiles(folder: string): string[] {
  return filesIn(folder).filter((file) => file !== NOT_FOUND);
}

export const finishing: AstroIntegration = {
  name: 'finish-build',
  hooks: {
    'astro:build:start': ({ logger }) => {
      if (!process.env['COURSE_URL']) logger.warn(NO_ADDRESS);
    },
    'astro:build:done': ({ dir, logger }) => {
      const folder = fileURLToPath(dir);
      finishBuild(folder);
      const files = offlineFiles(folder);
      logger.info(checkOfflineBudget(folder, files, offlineBudget()));
    },
  },
};
