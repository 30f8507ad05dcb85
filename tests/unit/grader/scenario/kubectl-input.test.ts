// Tests which files are loaded for a kubectl command in a scenario.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inputFor } from '../../../../grader/scenario/kubectl-input.ts';
import { parseYaml } from '../../../../grader/base/yaml.ts';

const TEXTS: Readonly<Record<string, string>> = {
  'a.yaml': 'a: 1',
  'base/kustomization.yaml': 'resources: [web.yaml]',
  'base/web.yaml': 'b: 1',
  'prod/kustomization.yaml': 'resources: [../base, more.yaml]',
  'prod/more.yaml': 'c: 1',
};

function filesOf(line: string, texts = TEXTS): readonly string[] {
  const { files } = inputFor(line.split(' '), '', {
    parseYaml,
    readFile(name) {
      const text = texts[name];
      if (text === undefined) throw new Error(`no file ${name}`);
      return text;
    },
    namesBelow: (folder) => Object.keys(texts)
      .filter((name) => name.startsWith(`${folder}/`))
      .map((name) => name.slice(folder.length + 1)),
  });
  return Object.keys(files ?? {}).sort();
}

test('a file is read wherever a line names one', () => {
  for (const line of ['apply -f a.yaml', 'apply --filename=./a.yaml',
    'apply -f - -f a.yaml', 'create configmap c --from-file=key=a.yaml']) {
    assert.deepEqual(filesOf(line), ['a.yaml'], line);
  }
  assert.deepEqual(filesOf('logs -f a.yaml'), []);
  assert.deepEqual(filesOf('-n ferry logs -f a.yaml'), []);
  assert.deepEqual(filesOf('exec web -- grep -f a.yaml'), []);
  assert.deepEqual(filesOf('apply -f https://example.com/b.yaml'), []);
  assert.throws(() => filesOf('apply -f b.yaml'), /^Error: no file b\.yaml$/);
});

test('a folder comes whole, with what its kustomization names', () => {
  assert.deepEqual(filesOf('apply -f base'),
    ['base/kustomization.yaml', 'base/web.yaml']);
  assert.deepEqual(filesOf('apply -k prod'),
    Object.keys(TEXTS).filter((name) => name !== 'a.yaml'));
});

test('kustomizations that name each other are read once', () => {
  const texts = {
    'a/kustomization.yaml': 'resources: [../b]',
    'b/kustomization.yaml': 'resources: [../a]',
  };
  assert.deepEqual(filesOf('apply -k a', texts), Object.keys(texts));
});
