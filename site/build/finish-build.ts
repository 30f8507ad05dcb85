// The first and the last step of a build: it says what it was not told, and in
// the end gets an id and a service worker.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import blankTypes from 'ts-blank-space';
import { BUILD_MARK } from './build-id-placeholder.ts';
import { NO_ADDRESS } from './course-address.ts';
import { checkOfflineBudget, offlineBudget } from './offline-budget.ts';

const WORKER = 'service-worker.js';
/** A host gives it where there is nothing, and seldom to who asks for it. */
const NOT_FOUND = '404.html';
/** Cards and short addresses are for chats: no reader needs them kept. */
const FOR_CHATS = /^(cards|q|x)\//;
const SOURCE = new URL(
  '../service-worker/service-worker.ts', import.meta.url,
);
/** Marked files whose address carries the build's id, since they keep their
 *  names. Other marked files are pages. */
const VERSIONED = /^sandbox\.html$|\.json$/;

/** Paths below the folder, with slashes, in one order on every machine. Files
 *  that begin with a dot are the host's, which does not serve them. */
function filesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .map((path) => path.slice(join(folder, sep).length).replaceAll(sep, '/'))
    .filter((path) => path !== WORKER && !/(^|\/)\./.test(path))
    .filter((path) => !FOR_CHATS.test(path))
    .sort();
}

/** The same files give the same id. */
function idOf(folder: string, files: readonly string[]): string {
  const hash = createHash('sha256');
  for (const file of files) {
    const content = createHash('sha256')
      .update(readFileSync(join(folder, file))).digest('hex');
    hash.update(`${file} ${content}\n`);
  }
  return hash.digest('hex').slice(0, 12);
}

/** Puts the id where the mark is; false if the file has no mark. */
function mark(path: string, id: string): boolean {
  if (!/\.(html|json)$/.test(path)) return false;
  const text = readFileSync(path, 'utf8');
  if (!text.includes(BUILD_MARK)) return false;
  writeFileSync(path, text.replaceAll(BUILD_MARK, id));
  return true;
}

/** The address below the site's path: course/index.html is at course/. */
function addressOf(file: string): string {
  return file.replace(/(^|\/)index\.html$/, '$1');
}

/** Finishes the site that was built into the folder. Gives the build's id. */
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
