// Tests that the playground can explain a scheduling decision at the point in
// time when it was made.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PageUpdate } from '../../../../site/cluster/worker-messages.ts';
import { Playback } from '../../../../site/cluster/playback.ts';
import { readStory } from '../../../../site/cluster/session-script.ts';
import { decisionAt }
  from '../../../../site/widgets/why-this-node/score-table.ts';
import { HOST } from './session-host.ts';

const OVERRIDES = JSON.stringify({ spec: { nodeSelector: { disk: 'fast' } } });
const STORY = `cluster trio

at 1s kubectl run web --image=nginx

at 3s kubectl run report --image=nginx --overrides='${OVERRIDES}'
`;

test('steps through a story come to each decision', async () => {
  let shown: PageUpdate = { at: -1, end: -1, isPlaying: false };
  const projector = await Playback.open(readStory(STORY), 0, {
    session: HOST, now: () => 0, breathe: () => Promise.resolve(),
    tell: (news) => {
      shown = { ...shown, ...news };
    },
  });
  const answers = new Set<string>();
  while (shown.at < 4_000) {
    await projector.step(1);
    const { who, index } = shown.figure!.steps.at(-1)!;
    if (who !== 'kube-scheduler') continue;
    const matrix = decisionAt([...projector.cluster.entries()], index);
    if (matrix !== undefined) {
      answers.add(`${matrix.pod}: ${matrix.chosen ?? matrix.why[1]}`);
    }
  }
  const [web, report] = [...answers];
  assert.match(web!, /^web: node-\d$/);
  assert.equal(report,
    'report: Each of node-1, node-2 and node-3 lacks the label disk=fast.');
});
