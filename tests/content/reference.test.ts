// Checks the API reference: every name has an example, and every example
// compiles like a learner's file and logs what its comments promise.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import ts from 'typescript';
import { createCluster } from '@clusterwright/engine';
import type { Component } from '@clusterwright/engine';
import { hop } from '../../cli/hop.ts';
import { pods } from '../../engine/machinery/api/resource.ts';
import { client } from '../../examples/client.ts';
import { component } from '../../examples/component.ts';
import { errors } from '../../examples/errors.ts';
import type { Example, Examples } from '../../examples/example.ts';
import { helpers } from '../../examples/helpers.ts';
import { informers } from '../../examples/informers.ts';
import { objects } from '../../examples/objects.ts';
import { resources } from '../../examples/resources.ts';
import { time } from '../../examples/time.ts';
import { doorEntries } from '../../site/reference/extract-api.ts';
import { memberName } from '../../site/reference/entry.ts';
import type { Member } from '../../site/reference/entry.ts';
import { exampleFor, exampleTexts } from '../../site/reference/examples.ts';
import { SERVED } from '../../site/reference/served-kinds.ts';
import { HELD_AS } from '../../site/reference/pages.ts';

const EXAMPLES: Examples = {
  ...component, ...client, ...resources, ...informers, ...time, ...errors,
  ...helpers, ...objects,
};
const LINES_MAX = 3;

/** The Pod that examples receive as `pod`. */
const WEB = `
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  affinity:
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 10
        preference:
          matchExpressions: [{key: kubernetes.io/os, operator: Exists}]
  containers:
  - name: web
    image: nginx:1.29
    ports: [{containerPort: 80, hostPort: 8080}]
    resources: {requests: {cpu: 100m, memory: 64Mi}}
`;

/** Runs examples concurrently, each as its own component, and returns their log
 *  lines by name. */
async function run(
  examples: readonly (readonly [string, Example])[],
): Promise<Map<string, string[]>> {
  const said = new Map<string, string[]>();
  const slots = examples.map(([name, example], index) => {
    const slot = index === 0 ? 'controllers/example' : `controllers/${index}`;
    said.set(slot, []);
    const stand: Component = (ctx) => ctx.spawn(name, async () => {
      await ctx.clock.sleep(10_000);
      const { nodes, pods: client } = ctx.client;
      const informer = ctx.informer(pods);
      await informer.synced;
      await example(ctx, {
        informer,
        pod: await client.get('default/web'),
        node: await nodes.get('node-1'),
        queue: ctx.queue('pods'),
        error: await client.get('default/gone').catch((e) => e) as never,
      });
    });
    return [slot, stand] as const;
  });
  const cluster = createCluster({
    hop, epoch: '2026-01-31T08:00:00Z', slots: Object.fromEntries(slots),
  });
  cluster.kubectl(['apply', '-f', '-'], WEB);
  await cluster.runAsync('30s');
  for (const [slot] of slots) await cluster.stop(slot);
  await cluster.runAsync('1s');
  for (const entry of cluster.entries()) {
    if (entry.kind === 'says') said.get(entry.actor)?.push(entry.text);
  }
  return new Map([...said.values()].map((lines, index) => (
    [examples[index]![0], lines]
  )));
}

test('every example compiles as a learner\'s file does', () => {
  const files = readdirSync('examples')
    .filter((name) => name.endsWith('.ts')).map((name) => `examples/${name}`);
  const program = ts.createProgram(files, {
    target: ts.ScriptTarget.ES2023,
    lib: ['lib.es2023.d.ts'],
    types: [],
    module: ts.ModuleKind.NodeNext,
    moduleResolution: ts.ModuleResolutionKind.NodeNext,
    allowImportingTsExtensions: true,
    verbatimModuleSyntax: true,
    strict: true,
    noEmit: true,
  });
  const found = files.flatMap((file) => [
    ...program.getSemanticDiagnostics(program.getSourceFile(file)),
  ]).map(({ file, start = 0, messageText }) => {
    const line = file?.getLineAndCharacterOfPosition(start).line ?? 0;
    return `${file?.fileName}:${line + 1}: `
      + ts.flattenDiagnosticMessageText(messageText, ' ');
  });
  assert.deepEqual(found, []);
});

test('every example says in a cluster what stands in its comments',
  async () => {
    const texts = new Map(exampleTexts().map((text) => [text.name, text]));
    assert.deepEqual([...texts.keys()].sort(), Object.keys(EXAMPLES).sort());
    // Examples that use `ctx` only for logging can share a cluster. The others
    // each get their own.
    const isAlone = ([name]: readonly [string, Example]): boolean => (
      texts.get(name)!.lines.some((line) => /ctx(?!\.log\()/.test(line))
    );
    const all = Object.entries(EXAMPLES);
    const groups = [
      all.filter((each) => !isAlone(each)),
      ...all.filter(isAlone).map((each) => [each]),
    ];
    const wrong: string[] = [];
    for (const group of groups) {
      for (const [name, says] of await run(group)) {
        const expected = texts.get(name)!.says;
        const isRight = expected.length > 0
          && expected.join('\n') === says.join('\n');
        if (!isRight) {
          wrong.push(`${name} says ${JSON.stringify(says)}, its comments `
            + JSON.stringify(expected));
        }
      }
    }
    assert.deepEqual(wrong, []);
  });

test(`an example has at most ${LINES_MAX} lines`, () => {
  const long = exampleTexts().filter(({ lines }) => {
    const code = lines.filter((line) => !/^\s*\/\//.test(line));
    return code.length > LINES_MAX;
  });
  assert.deepEqual(long.map(({ name }) => name), []);
});

/** The names that the reference must document: the exports, and the members of
 *  objects that a component receives, such as `ctx`. Of the exported Kubernetes
 *  API types, only object kinds count. */
const LOOKED_UP: readonly Member[] = doorEntries().flatMap((entry) => {
  const { name, isExported, members, declaredAs } = entry;
  const isHeld = HELD_AS[declaredAs] !== undefined;
  const isDue = isExported && (SERVED.has(name) || !name.includes('.'));
  return [
    ...isDue ? [entry] : [],
    ...isHeld ? members.map((member) => (
      { ...member, name: memberName(entry, member.name) }
    )) : [],
  ];
});

test('every name that a component may use has an example', () => {
  const missing = LOOKED_UP.filter(({ name }) => !exampleFor(name));
  assert.deepEqual(missing.map(({ name }) => name), []);
});

test('every name that a component may use has a sentence', () => {
  const missing = LOOKED_UP.filter(({ words, signature }) => (
    // Resource clients such as `ctx.client.nodes` need no description.
    words.length === 0 && !signature.some(({ to }) => to === 'ResourceClient')
  ));
  assert.deepEqual(missing.map(({ name }) => name), []);
});
