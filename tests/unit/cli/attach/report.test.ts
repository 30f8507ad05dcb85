// Tests the lines that `clusterwright attach` prints about a component's
// writes.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Report } from '../../../../cli/attach/report.ts';
import { createTerminal } from '../../../../cli/terminal/terminal.ts';
import type { ApiRequest }
  from '../../../../engine/machinery/contract/request.ts';

const NODES = { group: '', version: 'v1', resource: 'nodes' } as const;
const LIST: ApiRequest = { ...NODES, verb: 'list' };
const PATCH: ApiRequest = { ...NODES, verb: 'patch', name: 'a' };

function node(resourceVersion: string, ...taints: string[]): object {
  return {
    kind: 'Node', apiVersion: 'v1',
    metadata: { name: 'a', uid: 'u', resourceVersion },
    spec: { taints: taints.map((key) => ({ key, effect: 'NoSchedule' })) },
  };
}

/** A Report with a fake terminal and clock. `lines` is its output without
 *  timestamps. */
class Bench {
  second = 0;
  readonly report: Report;
  #said = '';

  constructor(isDry = false, slot = 'me') {
    const terminal = createTerminal({
      stdout: { write: (text) => this.#said += text },
      stderr: { write: () => {} }, env: { COLUMNS: '200' },
    });
    const now = (): number => this.second * 1_000_000;
    const clock = { now, wall: now, after: () => () => {} };
    this.report = new Report(
      { terminal, clock, slot, isDry, isJson: false });
  }

  get lines(): string[] {
    return this.#said.split('\n').filter((line) => line !== '')
      .map((line) => line.replace(/^ *\d+\.\d{3} +/, ''));
  }

  refuse(message: string): void {
    const error = { kind: 'Status', code: 409, reason: 'Conflict', message };
    this.report.answered(PATCH, { ok: false, error }, 0);
  }
}

test('a line says what was written, though the watch told it before', () => {
  const told = new Bench();
  told.report.saw(LIST, [node('1')]);
  told.report.sending(PATCH);
  // The watch delivers our own write, and then another client's.
  told.report.saw(LIST, [node('2', 'dark')]);
  told.report.saw(LIST, [node('3', 'dark', 'wet')]);
  told.report.answered(PATCH, { ok: true, value: node('2', 'dark') }, 0);
  assert.deepEqual(told.lines, ['-> node/a patched +taint dark:NoSchedule']);
});

test('what somebody else wrote meanwhile is not told as one\'s own', () => {
  const told = new Bench();
  told.report.saw(LIST, [node('1')]);
  told.report.sending(PATCH);
  told.report.saw(LIST, [node('2', 'wet')]);
  told.report.answered(PATCH, { ok: true, value: node('3', 'wet', 'dark') }, 0);
  assert.deepEqual(told.lines, ['-> node/a patched +taint dark:NoSchedule']);
});

test('a refusal is shown once, and then counted', () => {
  const told = new Bench();
  for (; told.second < 60; told.second += 5) told.refuse('it has changed');
  told.report.said('node-taints: a requeued after error: it has changed');
  assert.equal(told.lines.length, 1);
  told.refuse('it has changed');
  assert.match(told.lines[1]!, /it has changed.* \(and 11 times before\)$/);
  told.refuse('another reason');
  assert.equal(told.lines.length, 3);
  assert.equal(told.report.refused, 14);
});

test('a dry run tells the same write once', () => {
  const told = new Bench(true);
  for (; told.second < 300; told.second += 5) {
    told.report.sending(PATCH);
    told.report.answered(PATCH, { ok: true, value: node('1', 'dark') }, 0);
  }
  assert.equal(told.lines.length, 1);
  assert.equal(told.report.writes, 60);
});

test('a kubelet\'s heartbeat is no line, and its news is', () => {
  const told = new Bench(false, 'kubelet/a');
  const request: ApiRequest = { ...PATCH, subresource: 'status' };
  const withReady = (version: string, status: string): object => ({
    ...node(version), status: { conditions: [{ type: 'Ready', status }] },
  });
  const write = (version: string, status: string): void => {
    const value = withReady(version, status);
    told.report.sending(request);
    told.report.answered(request, { ok: true, value }, 0);
  };
  told.report.saw(LIST, [withReady('1', 'Unknown')]);
  write('2', 'True');
  write('3', 'True');
  write('4', 'False');
  assert.deepEqual(told.lines, [
    '-> node/a patched status Ready=True',
    '-> node/a patched status Ready=False',
  ]);
  assert.equal(told.report.writes, 3);
});
