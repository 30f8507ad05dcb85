// Runs your function inside the ReplicaSet controller. The controller watches
// ReplicaSets and Pods, works out which ReplicaSet a change affects, and calls
// your function with that ReplicaSet's key.
// Real thing: pkg/controller/replicaset. You write its syncReplicaSet.

import type { Component } from '#engine';
import { replicaSetControllerWith } from '#kit';
import type { Learner } from './contract.ts';

export function harness(learner: Learner): Component {
  return replicaSetControllerWith((ctx) => learner.keepReplicas(ctx));
}
