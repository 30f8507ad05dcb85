// Remembers from which sources `npm start` built dist/, so that the next start
// can serve it at once. No dependencies: it runs on any Node.
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** All that the site imports, quotes or reads while it is built. */
const SOURCES = [
  'astro.config.mjs', 'content', 'engine', 'examples', 'exercises', 'grader',
  'package-lock.json', 'package.json', 'recordings', 'site',
  join('cli', 'verbs', 'table'), join('tests', 'timelines'), 'tsconfig.json',
];
/** The last file that a build writes. It holds an id made of all the others. */
const LAST_BUILT = join('dist', 'service-worker.js');
const RECORD = join('node_modules', '.cache', 'clusterwright', 'build.json');

/**
 * A digest of every source's path and text, and of the variables that shape a
 * build. So a file that was deleted or renamed counts as a change, too.
 */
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

/** Whether dist/ is what the last recorded build made of these sources. */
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

/** `sources` is their digest from before the build: what changed during it
 *  may be missing in dist/. */
export function recordBuild(root, sources) {
  const path = join(root, RECORD);
  const built = digestAt(join(root, LAST_BUILT));
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, `${JSON.stringify({ sources, built })}\n`);
  } catch {
    // Where nothing can be kept, the next start builds again.
  }
}

/** Paths below the root, sorted; the path itself if it is a file. */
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

/** Undefined: there is no such file. */
function digestAt(path) {
  try {
    return createHash('sha256').update(readFileSync(path)).digest('hex');
  } catch {
    return undefined;
  }
}
