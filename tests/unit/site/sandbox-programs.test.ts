// Tests that the code that runs in the grading sandbox is shipped as shared
// modules, which the browser links together.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { readSource } from '../../../cli/course/exercise-files.ts';
import { ROOT } from '../../../cli/course/files.ts';
import { exerciseFolders } from '../../../cli/course/load-exercise.ts';
import { compileGround, groundOf } from '../../../grader/sandbox/index.ts';
import { BASE_FILE, EXTRA_FILE } from '../../../site/sandbox-programs/files.ts';
import { loadGround } from '../../../site/sandbox-programs/load.ts';
import { splitGrounds } from '../../../site/sandbox-programs/split.ts';

const PLAIN = 'export const harness = 1;';
const HELPED = "import { a } from '../helper.ts'; export const harness = a;";
const SOURCES: Record<string, string> = {
  'exercises/p/helper.ts': "export const a = 'only in the helper';",
  'exercises/p/one/harness.ts': PLAIN,
  'exercises/p/two/harness.ts': HELPED,
  'exercises/p/two-more/harness.ts': HELPED,
};

function read(path: string) {
  if (path.endsWith('contract.ts') && path.startsWith('exercises/')) return '';
  return SOURCES[path] ?? readFileSync(path, 'utf8');
}

const SLUGS = ['one', 'two', 'two-more'];
const files = splitGrounds(SLUGS.map((slug) => {
  const folder = `exercises/p/${slug}`;
  return { ...compileGround(folder, read), slug, folder, entry: 'run' };
}));

async function load(slug: string, served = files) {
  const fetched: string[] = [];
  const prepared = await loadGround(slug, (path) => {
    const name = path.slice('/grounds/'.length, -'.json'.length);
    fetched.push(name);
    return Promise.resolve(JSON.parse(JSON.stringify(served.get(name))));
  });
  return { prepared, fetched };
}

test('the page links the same program as the command line', async () => {
  for (const slug of SLUGS) {
    assert.deepEqual((await load(slug)).prepared,
      { ground: groundOf(`exercises/p/${slug}`, read), entry: 'run' });
  }
});

test('it does so for every exercise of the course', async () => {
  const readReal = (path: string) => readSource(ROOT, path);
  const all = exerciseFolders(ROOT).map((folder) => ({
    ...compileGround(folder, readReal),
    folder, slug: folder.split('/').at(-1)!, entry: 'run',
  }));
  const served = splitGrounds(all);
  for (const { slug, folder } of all) {
    const { ground } = (await load(slug, served)).prepared;
    assert.ok(JSON.stringify(ground)
      === JSON.stringify(groundOf(folder, readReal)), slug);
  }
});

test('an exercise\'s file holds only the modules in its folder', () => {
  assert.deepEqual(Object.keys(files.get('two')!.templates),
    ['exercises/p/two/contract.ts', 'exercises/p/two/harness.ts']);
  assert.deepEqual(Object.keys(files.get(EXTRA_FILE)!.templates),
    ['exercises/p/helper.ts']);
});

test('the extra modules are fetched only when they are needed', async () => {
  assert.deepEqual((await load('one')).fetched, ['one', BASE_FILE]);
  assert.deepEqual((await load('two')).fetched, ['two', BASE_FILE, EXTRA_FILE]);
});

test('a module is compiled again after its source changes', () => {
  const edited = (path: string) => read(path)
    .replace('only in the helper', 'new in the helper');
  const [main] = groundOf('exercises/p/two', edited).modules;
  assert.ok(main!.parts[0]!.includes('new in the helper'));
});
