// Tests a kubelet whose probe loop is replaced by custom code, as in the
// exercises.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Component } from '@clusterwright/engine';
import { kubeletWith } from '../../../../engine/seams.ts';
import { create, DEAF, oneNode, podRunning, written } from '../node-run.ts';

test('a container that a probe has given up is not asked any more', () => {
  const kubelet: Component = (ctx) => kubeletWith({
    *syncPod(steps) {
      const { sandbox, containers: [now] } = yield* steps.list();
      const home = sandbox ?? (yield* steps.runPodSandbox());
      const container = steps.pod.spec.containers[0]!;
      if (now !== undefined && now.restart !== 'now') return;
      yield* steps.pullImage(container);
      const id = yield* steps.createContainer(home, container);
      yield* steps.startContainer(id, container);
    },
    *probe(_kind, { failureThreshold = 3 }, target) {
      let failures = 0;
      while (!target.isOver) {
        failures = (yield* target.ask()) === 'failure' ? failures + 1 : 0;
        if (failures >= failureThreshold) target.tell('failure');
        yield* ctx.clock.sleep(1_000);
      }
    },
  })(ctx);
  const cluster = oneNode({ slots: { 'kubelet/node-1': kubelet } });
  const livenessProbe = {
    exec: { command: ['false'] }, periodSeconds: 1, failureThreshold: 2,
  };
  create(cluster, podRunning('deaf', DEAF, { livenessProbe }, {
    terminationGracePeriodSeconds: 12,
  }));
  cluster.run('14s');
  const unhealthy = written(cluster).filter((line) =>
    line.startsWith('Unhealthy'));
  assert.equal(unhealthy.length, 2);
});
