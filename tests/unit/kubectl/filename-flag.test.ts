// Tests which files, directories and stdin the -f flag reads.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { plainPath } from '../../../engine/kubectl/manifests/sources.ts';
import { Shell } from './run.ts';

const map = (name: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;

const FILES = {
  'a.yaml': map('a'),
  'web/b.yml': map('b'),
  'web/c.json': '{"apiVersion":"v1","kind":"ConfigMap","metadata":'
    + '{"name":"c"}}',
  'web/notes.txt': 'not a manifest',
  'web/deep/d.yaml': map('d'),
};

/** Runs `kubectl apply`, and returns the names of the created ConfigMaps or the
 *  error. */
function made(line: string, stdin = ''): string {
  return new Shell().say(`apply ${line}`, { stdin, files: FILES })
    .replaceAll('configmap/', '').replaceAll(' created', '')
    .replaceAll('\n', ' ');
}

test('files are read in the order in which they are named', () => {
  assert.equal(made('-f web/b.yml -f a.yaml'), 'b a');
  assert.equal(made('--filename=./a.yaml,web/c.json'), 'a c');
  assert.equal(made('-f - -f a.yaml', map('x')), 'x a');
});

test('a folder stands for its manifests, and with -R for those below', () => {
  assert.equal(made('-f web'), 'b c');
  assert.equal(made('-R -f web/'), 'b c d');
  assert.equal(made('-R -f .'), 'a b c d');
});

test('a path that leads nowhere is refused before anything is done', () => {
  assert.equal(made('-f a.yaml -f b.yaml'),
    'error: the path "b.yaml" does not exist');
  assert.equal(made('-f - -f -', map('x')),
    'error: standard input cannot be used for multiple arguments');
  assert.equal(made('-f a.yaml -k web'),
    'error: only one of -f or -k can be specified');
  assert.equal(new Shell().say('apply -f web', {
    files: { 'web/notes.txt': '' },
  }), 'error: error reading [web]: recognized file extensions are [.json '
    + '.yaml .yml]');
});

test('a text alone is the one file that is named', () => {
  const shell = new Shell();
  assert.equal(shell.say('apply -f a.yaml', map('a')), 'configmap/a created');
  assert.equal(shell.say('apply -f a.yaml'),
    'error: the path "a.yaml" does not exist');
});

test('errors name the file, and do not keep others from being read', () => {
  const shell = new Shell();
  const { stdout, stderr, code } = shell.run('apply -f .', { files: {
    'a.yaml': `${map('a')}---\na: [1\n---\n${map('lost')}`,
    'b.yaml': map('b').replace('metadata', 'data: 1\nmetadata'),
    'c.yaml': map('c'),
  } });
  assert.equal(stdout, 'configmap/a created\nconfigmap/c created\n');
  const [first = '', second = ''] = stderr.split('\n');
  assert.match(first, /^error parsing a\.yaml: .* yaml: line 5: /);
  assert.match(second, /^Error from server \(BadRequest\): error when cr/);
  assert.match(second, /creating "b.yaml": ConfigMap in version "v1" cannot/);
  assert.equal(code, 1);
});

test('a path says the same however it is written', () => {
  for (const [path, plain] of [['./a//b/', 'a/b'], ['a/../b', 'b'],
    ['..\\a\\b', '../a/b'], ['.', '.'], ['a/..', '.'], ['/a', '/a']]) {
    assert.equal(plainPath(path!), plain);
  }
});

test('a URL is fetched by nobody: its text is handed in', () => {
  const line = 'apply -f https://example.com/a.yaml';
  assert.equal(new Shell().say(line), 'error: a simulated cluster fetches '
    + 'nothing from the web: save https://example.com/a.yaml as a file and '
    + 'name that, or hand its text in as input');
  assert.equal(new Shell().say(line, map('a')), 'configmap/a created');
});
