// Tests the protobuf codec against objects encoded by upstream's Go code.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { decodeObject, encodeObject }
  from '../../../../../cli/cluster/wire/protobuf/codec.ts';
import { layoutOf }
  from '../../../../../cli/cluster/wire/protobuf/field-layout.ts';
import { messageOf }
  from '../../../../../cli/cluster/wire/protobuf/messages.ts';
import type { Message }
  from '../../../../../cli/cluster/wire/protobuf/messages.ts';
import { RESOURCES } from '../../../../../engine/index.ts';
import { rootOf } from '../../../../../engine/entry/wire-protocols.ts';
import type { Struct } from '../../../../../engine/entry/wire-protocols.ts';

const UPSTREAM = new URL('upstream/', import.meta.url);
const again = (object: object): object => decodeObject(encodeObject(object)!);

for (const name of readdirSync(UPSTREAM).filter((n) => n.endsWith('.pb'))) {
  test(`${name} is read as Go's JSON has it, and written so`, () => {
    const json = JSON.parse(readFileSync(
      new URL(name.replace(/pb$/, 'json'), UPSTREAM), 'utf8')) as object;
    assert.deepEqual(decodeObject(readFileSync(new URL(name, UPSTREAM))), json);
    assert.deepEqual(again(json), json);
  });
}

test('every field of every served kind has its number', () => {
  const seen = new Set<Message>();
  const namesIn = (message: Message, struct: Struct): (string | undefined)[] =>
    layoutOf(message, struct).flatMap((slot) => {
      if (slot.name === undefined) return namesIn(slot.message!, struct);
      const isPlain = !slot.message?.name.startsWith('JSONSchemaPropsOr');
      if (slot.message && slot.struct && isPlain) {
        check(slot.message, slot.struct);
      }
      return [slot.name];
    });
  const check = (message: Message, struct: Struct): void => {
    if (seen.has(message)) return;
    seen.add(message);
    const names = ['kind', 'apiVersion', ...namesIn(message, struct)];
    const lost = [...struct.fields.keys()].filter((n) => !names.includes(n));
    assert.deepEqual(lost, [], message.fullName);
  };
  for (const resource of RESOURCES) {
    check(messageOf(resource)!, rootOf(resource)!);
  }
  assert.ok(seen.size > 200);
});

test('a zero counts where Go has a pointer, and is left out elsewhere', () => {
  const type = { kind: 'Deployment', apiVersion: 'apps/v1' };
  const rollingUpdate = { maxSurge: 0, maxUnavailable: '' };
  assert.deepEqual(again({
    ...type, metadata: { name: 'web', generateName: '', generation: 0 },
    spec: {
      replicas: 0, paused: false, minReadySeconds: 0,
      strategy: { type: '', rollingUpdate },
    },
  }), {
    ...type, metadata: { name: 'web' },
    spec: { replicas: 0, strategy: { rollingUpdate } },
  });
});

test('microseconds, bytes and the items of a list stay as they are', () => {
  for (const object of [{
    kind: 'LeaseList', apiVersion: 'coordination.k8s.io/v1',
    metadata: { resourceVersion: '7' },
    items: [{ spec: { renewTime: '2026-01-02T03:04:05.000678Z' } }],
  }, {
    kind: 'Secret', apiVersion: 'v1', data: { none: '', all: '/wCA' },
  }, {
    kind: 'PodList', apiVersion: 'v1',
    items: [{ spec: { volumes: [{ name: 'a', configMap: { name: 'b' } }] } }],
  }]) assert.deepEqual(again(object), object);
});
