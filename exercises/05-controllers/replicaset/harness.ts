// Runs the ReplicaSet controller around your function: watches ReplicaSets and
// Pods, finds out which set a change is about, and calls you with its key.
// Real thing: pkg/controller/replicaset, of which syncReplicaSet is the part
// that you write.

import type { Component } from '#engine';
import { replicaSetControllerWith } from '#kit';
import type { Learner } from './contract.ts';

export function harness(learner: Learner): Component {
  return replicaSetControllerWith((ctx) => learner.keepReplicas(ctx));
}
