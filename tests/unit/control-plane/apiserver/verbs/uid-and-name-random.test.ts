// Tests the random number sources for UIDs and generated names.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createRandom } from '#cluster';
import type { ApiObject } from '#cluster';
import { pods } from '#engine';
import { RandomSources }
  from
  '../../../../../engine/control-plane/apiserver/verbs/uid-and-name-random.ts';

test('a source that was dropped does not repeat its numbers', () => {
  const births = new RandomSources(createRandom('1'));
  const sourceOf = (generateName: string) =>
    births.of(pods, { generateName } as ApiObject['metadata']);
  const first = sourceOf('web-');
  const drawn = first.next();
  for (let i = 0; i < 20_000; i += 1) sourceOf(`job-${i}-`);
  assert.notEqual(sourceOf('web-'), first);
  assert.notEqual(sourceOf('web-').next(), drawn);
});
