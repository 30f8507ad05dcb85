// Records the sources from which `npm start` built dist/, so that the next
// start can skip the build. This script has no dependencies and runs on any
// Node version.
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Everything that the site's build imports, quotes or reads. */
const SOURCES = [
  'astro.config.mjs', 'content', 'engine', 'examples', 'exercises', 'grader',
  'package-lock.json', 'package.json', 'recordings', 'site',
  join('cli', 'verbs', 'table'), join('tests', 'timelines'), 'tsconfig.json',
];
/** The last file that a build writes. It contains an ID that is derived from
 *  all the other built files. */
const LAST_BUILT = join('dist', 'service-worker.js');
const RECORD = join('node_modules', '.cache', 'clusterwright', 'build.json');

/** Hashes the path and contents of every source file, and the COURSE_*
 *  variables. Deleting or renaming a file therefore counts as a change. */
export function sourcesDigest(root, env = process.env) {
  const hash = createHash('sha256');
  for (const name of Object.keys(env).sort()) {
    if (name.startsWith('COURSE_')) hash.update(`${name}=${env[name]}\n`);
  }
  for (const path of SOURCES.flatMap((name) => filesAt(root, name))) {
    hash.update(`${path} ${digestAt(join(root, path))}\n`);
  }
  return hash.digest('hex');
}

/** Whether dist/ is the last recorded build, and was built from these
 *  sources. */
export function isBuilt(root, sources) {
  const built = digestAt(join(root, LAST_BUILT));
  try {
    const record = JSON.parse(readFileSync(join(root, RECORD), 'utf8'));
    return built !== undefined && record.built === built
      && record.sources === sources;
  } catch {
    return false;
  }
}

/** Records a finished build. `sources` must be the digest from before the
 *  build, because edits made during the build may be missing from dist/. */
export function recordBuild(root, sources) {
  const path = join(root, RECORD);
  const built = digestAt(join(root, LAST_BUILT));
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, `${JSON.stringify({ sources, built })}\n`);
  } catch {
    // If the record cannot be written, the next start just builds again.
  }
}

/** Lists the files under `path`, sorted, or `path` itself if it is a file. */
function filesAt(root, path) {
  let entries;
  try {
    entries = readdirSync(join(root, path), { withFileTypes: true });
  } catch {
    return digestAt(join(root, path)) === undefined ? [] : [path];
  }
  return entries.filter(({ name }) => name !== 'node_modules')
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => (entry.isDirectory()
      ? filesAt(root, join(path, entry.name)) : [join(path, entry.name)]));
}

/** Returns a file's SHA-256 digest, or undefined if it cannot be read. */
function digestAt(path) {
  try {
    return createHash('sha256').update(readFileSync(path)).digest('hex');
  } catch {
    return undefined;
  }
}
