import { test } from 'node:test';
import assert from 'node:assert/strict';
import { FITS, importsInContent, missingEndings, wrongArrows } from
  './arrows.ts';
import { assertTidy, file, wholeTree } from './tree.ts';

/** [importing file, what it imports] */
const WRONG = [
  ['engine/kernel/clock.ts', '../machinery/journal.ts'],
  ['engine/machinery/client.ts', '../control-plane/apiserver/index.ts'],
  ['engine/node/kubelet/a.ts', '../container-runtime/index.ts'],
  ['engine/node/container-runtime/a.ts', '../kubelet/pleg.ts'],
  ['engine/control-plane/etcd/a.ts', '../apiserver/index.ts'],
  ['engine/control-plane/scheduler/a.ts', '../apiserver/storage.ts'],
  ['engine/control-plane/apiserver/kinds/a.ts', '../verbs/create.ts'],
  ['engine/control-plane/apiserver/attic/a.ts', '../schema/index.ts'],
  ['engine/world/cloud/a.ts', '../registry/index.ts'],
  ['engine/kubectl/get.ts', '../control-plane/apiserver/table.ts'],
  ['engine/timeline/lanes.ts', '../cluster/create-cluster.ts'],
  ['engine/cluster/slots.ts', '../timeline/lanes.ts'],
  ['engine/index.ts', '../grader/index.ts'],
  ['engine/index.ts', 'lodash'],
  ['engine/kernel/a.ts', 'yaml'],
  ['grader/verdict.ts', '../engine/kernel/clock.ts'],
  ['grader/verdict.ts', 'node:fs'],
  ['exercises/01-a/b/starter.ts', '../../02-c/d/starter.ts'],
  ['exercises/01-a/b/starter.ts', '../../../engine/kernel/clock.ts'],
  ['exercises/01-a/b/starter.ts', 'yaml'],
  ['cli/main.ts', '../site/page.ts'],
  ['cli/main.ts', '../engine/kernel/clock.ts'],
  ['cli/judging/judging.ts', '../verbs/run.ts'],
  ['site/page.ts', '../grader/scenario/read.ts'],
  ['cli/main.ts', '../tests/harness/read.ts'],
  ['site/pages/index.ts', '../../cli/main.ts'],
  ['engine/machinery/api/a.ts', '../cache/informer.ts'],
  ['engine/cluster/faults/a.ts', '../running-cluster.ts'],
  ['engine/assembly/a.ts', '../entry/client.ts'],
  ['grader/kit/a.ts', '../judge/judge.ts'],
  ['cli/main.ts', '../engine/assembly/full-cluster.ts'],
  ['site/widgets/a/b.ts', '../../build/course.ts'],
] as const;

const RIGHT = [
  ['engine/machinery/client.ts', '../kernel/call.ts'],
  ['engine/node/container-runtime/a.ts', '../kubelet/cri.ts'],
  ['engine/control-plane/etcd/a.ts', '../apiserver/store/storage.ts'],
  ['engine/control-plane/apiserver/verbs/a.ts', '../kinds/kind.ts'],
  ['engine/cluster/slots.ts', '../node/kubelet/index.ts'],
  ['engine/kubectl/files.ts', 'yaml'],
  ['grader/verdict.ts', '@clusterwright/engine'],
  ['grader/verdict.ts', '../engine/realm.ts'],
  ['exercises/01-a/b/starter.ts', '#engine'],
  ['cli/main.ts', '../engine/entry/client.ts'],
  ['cli/verbs/run.ts', '../judging/judging.ts'],
  ['site/page.ts', '../grader/scenario/index.ts'],
  ['site/page.ts', '../grader/verdict/verdict.ts'],
  ['tests/unit/a.test.ts', '../../cli/main.ts'],
] as const;

for (const [path, specifier] of WRONG) {
  test(`${path} may not import ${specifier}`, () => {
    const found = wrongArrows([file(path, `import '${specifier}';`)]);
    assert.equal(found.length, 1);
  });
}

for (const [path, specifier] of RIGHT) {
  test(`${path} may import ${specifier}`, () => {
    const text = `import '${specifier}';`;
    assert.deepEqual(wrongArrows([file(path, text)]), []);
  });
}

test('finds types, exports, dynamic imports and Astro scripts', () => {
  const wrong = '../grader/index.ts';
  const astro = file(
    'site/a.astro', '---', `import '../cli/a.ts';`, '---',
    `<script>import '../tests/b.ts';</script>`,
  );
  const found = wrongArrows([
    file('engine/a.ts', `import type { A } from '${wrong}';`),
    file('engine/b.ts', `export { A } from '${wrong}';`),
    file('engine/c.ts', `const a = import('${wrong}');`),
    file('engine/d.ts', `type A = import('${wrong}').A;`),
    astro,
  ]);
  assert.equal(found.length, 6);
});

test('wants whole file names', () => {
  const found = missingEndings([file('engine/a.ts', `import './b';`)]);
  assert.match(found[0]?.message ?? '', /\.\/b\.ts/);
});

test('finds an import in a lesson, and none in its fences', () => {
  const found = importsInContent([file(
    'content/01-a/b.mdx',
    '```ts', `import 'a';`, '```', '', `import A from 'b';`,
  )]);
  assert.deepEqual(found.map(({ line }) => line), [5]);
});

test('all imports of the tree point downwards', () => {
  assertTidy(wrongArrows(wholeTree()));
});

test('all relative imports of the tree name their file', () => {
  assertTidy(missingEndings(wholeTree()));
});

test('no lesson of the tree imports', () => {
  assertTidy(importsInContent(wholeTree()));
});

test("ARCHITECTURE's table has who fits whose interface", () => {
  const text = wholeTree().find(({ path }) => path === 'ARCHITECTURE.md')!.text;
  const lines = text.matchAll(/^\| `(engine\/[^`]+\/)` \| ([^|]*) \|$/gm);
  const rows = new Map(Array.from(lines, ([, folder, words]) =>
    [folder, words!]));
  assert.deepEqual([...rows.keys()].sort(), Object.keys(FITS).sort());
  for (const [folder, paths] of Object.entries(FITS)) {
    const named = [...rows.get(folder)!.matchAll(/`([^`]+\.ts)`/g)]
      .map(([, name]) => name!);
    assert.equal(named.length, paths.length, folder);
    for (const name of named) {
      assert.ok(paths.some((path) => path.endsWith(`/${name}`)), name);
    }
  }
});
