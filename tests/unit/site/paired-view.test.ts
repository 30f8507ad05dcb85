// Tests the table that shows a learner's run next to the reference run.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PairedStep } from '../../../grader/verdict/verdict.ts';
import { pairedView } from '../../../site/workbench/paired-view.ts';

const OWN = 'keep-one';

function step(at: number, text: string, more: Partial<PairedStep> = {}) {
  const both = `kubelet/node-1 ${text}`;
  return {
    at, actor: 'kubelet/node-1', yours: both, reference: both, isEqual: true,
    isFirstWrong: false, kind: 'stored', ...more,
  } as const;
}

/** Returns the text of each visible table row. */
function seenRows(steps: readonly PairedStep[]): string[] {
  const { text } = pairedView(steps, { own: OWN, id: 'heals', width: 400 });
  const [, body = ''] = text.split('<tbody>');
  return body.split('<tr').slice(1).filter((row) => !row.startsWith(' hidden'))
    .map((row) => row.replace(/^[^>]*>/, '').replaceAll(/<wbr>/g, '')
      .replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ').trim());
}

test('rows go in order of time, and what both runs had last is seen', () => {
  const rows = seenRows([
    step(1_000, 'created pod/web'),
    step(2_000, 'patched status pod/web Ready=True'),
    step(3_000, 'updated node/node-1'),
    step(4_000, 'deleted pod/web'),
    step(5_000, 'updated node/node-1'),
    step(9_000, 'created pod/web', { isEqual: false, reference: undefined }),
    {
      at: 6_000, actor: OWN, reference: `${OWN} created pod/web`,
      isEqual: false, isFirstWrong: true, kind: 'stored',
    },
  ]);
  assert.deepEqual(rows.map((row) => row.split(' ')[0]), [
    '1.000', '4.000', '5.000', '6.000', '9.000',
  ]);
  assert.match(rows[0]!, /3 equal events, show/);
  assert.match(rows[1]!, /deleted pod\/web/);
  assert.match(rows[3]!, /First wrong step/);
});
