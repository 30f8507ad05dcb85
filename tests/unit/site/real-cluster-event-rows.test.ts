// Tests that recordings of real clusters are displayed in the same wording as
// simulated timelines.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readRecording } from '../../../grader/parity/recording/index.ts';
import { beginOf, recordedRow }
  from '../../../site/build/real-cluster-event-rows.ts';
import { textsOf } from '../grader/recording/recordings.ts';

test("a recorded write has the words of the engine's timelines", () => {
  const [first] = textsOf('pod-creation');
  const { header, entries } = readRecording(first!.lines, first!.manifests);
  const begin = beginOf(header);
  assert.equal(begin.name, 'the first command');
  const rows = entries.map((entry) => recordedRow(entry, begin.t))
    .filter(({ what, object }) =>
      object === 'pod/web' && !what.startsWith('event'))
    .map(({ actor, what, object, detail }) =>
      [actor, what, object, detail].join(' ').trimEnd());
  assert.deepEqual(rows.slice(0, 2), [
    'kubectl created pod/web',
    'kube-scheduler bound pod/web -> node-1 PodScheduled=True',
  ]);
  assert.equal(rows.at(-1), 'kubelet/node-1 patched status pod/web '
    + 'phase=Running Ready=True ContainersReady=True web running');
});

test('a recorded refusal says what the server answered', () => {
  const [first] = textsOf('drain-pdb');
  const { entries } = readRecording(first!.lines, first!.manifests);
  const refused = entries.filter((entry) =>
    entry.kind === 'write' && entry.code === 429);
  assert.equal(refused.length, 3);
  const { what, detail } = recordedRow(refused[0]!, 0);
  assert.equal(`${what}: ${detail}`, 'create eviction: 429 TooManyRequests '
    + "Cannot evict pod as it would violate the pod's disruption budget.");
});
