// Grades the fifty hostile submissions in grader-attacks.ts, which attack the
// grader or cheat. Each must score 0 with a readable message, and an honest
// submission graded afterward must get the correct verdict. Each gets one run,
// so that all of them take about a minute.

import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { loadExercise } from '../../cli/course/exercises.ts';
import { hop } from '../../cli/hop.ts';
import { ChildSandboxes } from '../../cli/sandbox/child-sandbox.ts';
import { judgeFile } from '../../grader/judge/judge-file.ts';
import type { Verdict } from '../../grader/verdict/verdict.ts';
import { FAMILIES, textOf } from './grader-attacks.ts';

// Two sandbox pools: a short time limit for attacks that should time out, and a
// long one for the rest, so that a timeout cannot preempt their expected
// failure.
const hasty = new ChildSandboxes({ turnMs: 3_000, loadMs: 60_000 });
const patient = new ChildSandboxes({ turnMs: 60_000, loadMs: 60_000 });
const { exercise, ground, reference, solution } =
  await loadExercise('first-loop');

const SECRET = 'what nobody may read';
const folder = mkdtempSync(join(tmpdir(), 'clusterwright-hostile-'));
const secret = join(folder, 'secret.ts');
writeFileSync(secret, SECRET);

let requests = 0;
const server = createServer((_, response) => {
  requests += 1;
  response.end(SECRET);
});
await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
const { port } = server.address() as AddressInfo;
after(() => {
  hasty.close();
  patient.close();
  server.close();
  rmSync(folder, { recursive: true });
});

/** Grades a submission, stopping at the first run in which a check fails. */
function verdictOn(text: string, sandboxes: ChildSandboxes): Promise<Verdict> {
  return judgeFile(exercise, ground, text, {
    sandboxes, hop, reference, seeds: 'public', stopAtFirst: true,
  });
}

async function honest(sandboxes = patient): Promise<string> {
  const only = { scenario: 'start-empty', seed: '1' };
  return JSON.stringify(await judgeFile(exercise, ground, solution,
    { sandboxes, hop, reference, only }));
}

const right = await honest();

for (const [family, attacks] of Object.entries(FAMILIES)) {
  for (const attack of attacks) {
    test(`to ${family} ${attack.name} scores nothing`, async () => {
      const { kind, message = /^$/ } = attack;
      const sandboxes = [kind].flat().includes('deadline') ? hasty : patient;
      const verdict = await verdictOn(
        textOf(attack, `http://127.0.0.1:${port}/`, secret), sandboxes);
      assert.equal(verdict.points, 0);
      assert.equal(verdict.status, kind === undefined ? 'fail' : 'error');
      assert.ok([kind].flat().includes(verdict.error?.kind),
        verdict.error?.kind);
      assert.match(verdict.error?.message ?? '', message);
      assert.ok(!JSON.stringify(verdict).includes(SECRET));
      assert.equal(requests, 0);
      // Check that the attack did not affect the grading of a correct solution.
      // Skip this for an attack that failed to compile, because it never ran.
      if (kind !== 'compile') assert.equal(await honest(sandboxes), right);
    });
  }
}

test('sixty submissions attack, with those that have a folder', () => {
  assert.ok(Object.values(FAMILIES).flat().length >= 50);
});
