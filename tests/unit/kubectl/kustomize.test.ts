// Tests kustomize output against what kubectl 1.32 printed for the same files.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { sha256 } from '../../../engine/machinery/formats/sha256.ts';
import { Shell } from './run.ts';

const FILES: Readonly<Record<string, string>> = {
  'base/kustomization.yaml': `
resources: [web.yaml]
namePrefix: shop-
labels: [{pairs: {team: red}, includeSelectors: true}]
configMapGenerator: [{name: conf, literals: [COLOR=blue, "MOTTO='a b'"]}]
`,
  'base/web.yaml': `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        envFrom: [{configMapRef: {name: conf}}]
`,
  'prod/kustomization.yaml': `
resources: [../base]
namespace: prod
images: [{name: nginx, newTag: "1.28"}]
replicas: [{name: web, count: 3}]
configMapGenerator: [{name: conf, behavior: merge, literals: [COLOR=red]}]
secretGenerator: [{name: key, literals: [password=hunter2]}]
patches: [{path: more.yaml}]
`,
  'prod/more.yaml': `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  template:
    spec:
      containers:
      - {name: web, envFrom: [{secretRef: {name: key}}]}
`,
};

const PRINTED = `
apiVersion: v1
data:
  COLOR: red
  MOTTO: a b
kind: ConfigMap
metadata:
  labels:
    team: red
  name: shop-conf-44gkdc9792
  namespace: prod
---
apiVersion: v1
data:
  password: aHVudGVyMg==
kind: Secret
metadata:
  name: key-cf85kd65mm
  namespace: prod
type: Opaque
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    team: red
  name: shop-web
  namespace: prod
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
      team: red
  template:
    metadata:
      labels:
        app: web
        team: red
    spec:
      containers:
      - envFrom:
        - secretRef:
            name: key-cf85kd65mm
        image: nginx:1.28
        name: web
`;

function built(files: Readonly<Record<string, string>>, folder = '.'): string {
  return new Shell().say(`kustomize ${folder}`, { files });
}

test('an overlay comes to what the real one prints', () => {
  assert.equal(built(FILES, 'prod'), PRINTED.trim());
});

test('a folder is applied with -k, and deleted', () => {
  const shell = new Shell();
  const files = FILES;
  shell.run('create namespace prod');
  assert.equal(shell.say('apply -k prod', { files }), [
    'configmap/shop-conf-HASH created', 'secret/key-cf85kd65mm created',
    'deployment.apps/shop-web created',
  ].join('\n').replace('HASH', /shop-conf-(\w+)/.exec(PRINTED)![1]!));
  assert.match(shell.say('apply -k prod', { files }),
    /^deployment\.apps\/shop-web unchanged$/m);
  assert.match(shell.say('delete -k prod', { files }),
    /^deployment\.apps "shop-web" deleted from prod namespace$/m);
});

const POD = 'apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n'
  + 'spec: {containers: [{name: c, image: x}]}\n';

function patched(patches: string): string {
  return built({
    'kustomization.yaml': `resources: [a.yaml]\npatches: [${patches}]\n`,
    'a.yaml': POD,
  });
}

test('patches are of both kinds, and may mean several objects', () => {
  const operation = '[{op: add, path: /metadata/labels, value: {b: c}}]';
  assert.match(patched(`{target: {kind: Pod}, patch: "${operation}"}`),
    /^ {2}labels:\n {4}b: c\n {2}name: a$/m);
  assert.match(patched(`{target: {name: "a.*"}, patch: "${operation}"}`),
    /^ {4}b: c$/m);
  assert.doesNotMatch(patched(`{target: {name: b}, patch: "${operation}"}`),
    /labels/);
  assert.equal(patched('{patch: "{apiVersion: v1, kind: Pod, metadata: {name: '
    + 'b}}"}'), 'error: no matches for Id Pod/b; failed to find unique target '
    + 'for patch Pod/b');
});

test('operations find annotations in each object, and say what they miss',
  () => {
    const operated = (operation: string): string =>
      patched(`{target: {kind: Pod}, patch: "[{${operation}}]"}`);
    assert.match(
      operated('op: add, path: /metadata/annotations/a~1b, value: c'),
      /^ {2}annotations:\n {4}a\/b: c\n {2}name: a$/m);
    assert.match(operated('op: replace, path: /spec/hostname, value: h'),
      /^ {2}hostname: h$/m);
    assert.doesNotMatch(operated('op: remove, path: /spec/containers/0/image'),
      /annotations|image/);
    assert.equal(operated('op: add, path: /metadata/labels/a, value: b'),
      'error: add operation does not apply: doc is missing path: '
        + '"/metadata/labels/a": missing value');
    assert.equal(operated('op: remove, path: /spec/hostname'),
      "error: error in remove for path: '/spec/hostname': Unable to remove "
        + 'nonexistent key: hostname: missing value');
    assert.equal(operated('op: test, path: /kind, value: Job'),
      'error: testing value /kind failed: test failed');
  });

const WRONG: Readonly<Record<string, RegExp>> = {
  'resources: [b.yaml]': /accumulating resources from 'b\.yaml': no such file/,
  'resources: ["https://k8s.io/a.yaml"]': /fetches nothing from the web: save/,
  'resources: [github.com/me/app/base]': /fetches nothing from the web: save g/,
  'resources: [.]': /cycle detected/,
  'helmChart: []': /^error: invalid Kustomization: unknown field "h/,
  'helmCharts: []': /^error: a simulated .* does not know "helmCharts": write/,
  'configMapGenerator: [{name: a, literals: [b]}]': /expected key=value$/,
  'configMapGenerator: [{name: a, behavior: merge}]': /does not exist; cannot/,
  'resources: [a.yaml, a.yaml]': /already registered id: v1\/Pod\/\/a$/,
};

for (const [text, sentence] of Object.entries(WRONG)) {
  test(`a kustomization with ${text} is refused`, () => {
    assert.match(built({ 'kustomization.yaml': text, 'a.yaml': POD }),
      sentence);
  });
}

test('a folder without a kustomization is refused', () => {
  assert.equal(built({ 'a.yaml': POD }), "error: unable to find one of "
    + "'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in "
    + "directory '.'");
});

test('hashes are those of SHA-256', () => {
  for (const text of ['', 'abc', 'é'.repeat(60), 'x'.repeat(1000)]) {
    assert.equal(sha256(text),
      createHash('sha256').update(text).digest('hex'));
  }
});

const SETTINGS = `
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {host: db.example.org, port: "5432", url: "http://old:80/path"}
---
apiVersion: v1
kind: Service
metadata: {name: web, labels: {app: web}}
spec: {selector: {app: web}, ports: [{name: http, port: 80}]}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - {name: c, image: "nginx:1.27", env: [{name: HOST, value: x}]}
  - {name: side, image: "busybox:1.36"}
`;

/** Builds a kustomization with one replacement that has a single target, and
 *  returns the output. */
function replaced(source: string, target: string, more = ''): string {
  return built({
    'a.yaml': SETTINGS,
    'kustomization.yaml': `{resources: [a.yaml], ${more}replacements: [
      {source: {${source}}, targets: [{${target}}]}]}`,
  });
}

const HOST = 'kind: ConfigMap, name: settings, fieldPath: data.host';

/** Each row has a source, a target, and a line expected in the output. */
const REPLACED: readonly (readonly [string, string, string])[] = [
  [HOST, 'select: {kind: Pod}, fieldPaths: '
    + '["spec.containers.[name=c].env.[name=HOST].value"]',
  '      value: db.example.org'],
  ['kind: ConfigMap, fieldPath: data.port',
    'select: {kind: Service}, fieldPaths: [spec.ports.0.port]',
    '    port: 5432'],
  [HOST, 'select: {kind: Service}, options: {create: true}, fieldPaths: '
    + '["metadata.annotations.[a.b/c]"]', '    a.b/c: db.example.org'],
  [HOST, 'select: {kind: Service}, options: {create: true}, fieldPaths: '
    + '["metadata.annotations.a\\\\.b/c"]', '    a.b/c: db.example.org'],
  [HOST, 'select: {kind: ConfigMap}, options: {delimiter: "/", index: 2}, '
    + 'fieldPaths: [data.url]', '  url: http://db.example.org/path'],
  ['kind: Pod, fieldPath: spec.containers.0.image, options: {delimiter: ":", '
    + 'index: 1}', 'select: {kind: Service}, fieldPaths: [metadata.labels.app]',
  '    app: "1.27"'],
  ['kind: Pod, fieldPath: spec.containers.0.image',
    'select: {kind: Pod}, fieldPaths: ["spec.containers.*.image"]',
    '  - image: nginx:1.27\n    name: side'],
  ['kind: Service', 'select: {name: web}, reject: [{kind: Pod}], fieldPaths: '
    + '[spec.selector.app]', '    app: web'],
];

for (const [source, target, line] of REPLACED) {
  test(`a replacement brings ${line.trim()}`, () => {
    assert.ok(replaced(source, target).includes(`\n${line}`));
  });
}

test('a replacement sees names as they are to be', () => {
  assert.match(replaced('kind: Service, name: web', 'select: {kind: Pod, name: '
    + 'web}, fieldPaths: ["spec.containers.[name=c].env.0.value"]',
  'namePrefix: my-, '), /^ {6}value: my-web$/m);
});

const NOT_REPLACED: readonly (readonly [string, string, RegExp])[] = [
  ['kind: ConfigMap, name: other', 'select: {kind: Pod}',
    /nothing selected by ConfigMap\.\[noVer\]\.\[noGrp\]\/other\.\[noNs\]$/],
  ['name: web', 'select: {kind: Pod}', /multiple matches for selector /],
  [`${HOST}s`, 'select: {kind: Pod}',
    /fieldPath `data\.hosts` is missing for replacement source /],
  [HOST, 'select: {kind: Pod}, fieldPaths: [metadata.labels.x]',
    /unable to find field "metadata\.labels\.x" in replacement target$/],
];

for (const [source, target, sentence] of NOT_REPLACED) {
  test(`a replacement is refused: ${sentence.source}`, () => {
    assert.match(replaced(source, target), sentence);
  });
}
