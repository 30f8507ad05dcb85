// The controller for ReplicationControllers. It reuses the ReplicaSet
// controller by presenting each ReplicationController as a ReplicaSet.
// Upstream: pkg/controller/replication. Unlike upstream, the controller does
// not start or watch Pods until a ReplicationController exists.

import type { Call } from '../../../kernel/call.ts';
import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { asReplicaSet, asReplicationController }
  from '../../../machinery/api/replication-controller-conversion.ts';
import { replicasets, replicationcontrollers }
  from '../../../machinery/api/resource.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import type { Component, ComponentContext, ResourceClient }
  from '../../../machinery/contract/component.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';
import { ReplicaSetController } from '../replicaset/replicaset.ts';

export const replicationController: Component = (ctx) => {
  let isStarted = false;
  ctx.informer(replicationcontrollers).onAdd(() => {
    if (isStarted) return;
    isStarted = true;
    new ReplicaSetController(adapted(ctx), 'ReplicationController',
      'replicationmanager').start();
  });
};

/** Returns a context whose ReplicaSet informer and client operate on
 *  ReplicationControllers. */
function adapted(ctx: ComponentContext): ComponentContext {
  const sets = setsOf(ctx);
  const informer = (
    resource: Resource,
    ...options: []
  ): unknown => (resource.resource === replicasets.resource ? sets
    : ctx.informer(resource, ...options));
  return {
    ...ctx,
    client: { ...ctx.client, replicaSets: clientOf(ctx) },
    informer: informer as ComponentContext['informer'],
  };
}

type Sets = Pick<Informer<appsv1.ReplicaSet>,
  'get' | 'list' | 'onAdd' | 'onUpdate' | 'onDelete'>;

/** Adapts the informer methods that the ReplicaSet controller uses. */
function setsOf(ctx: ComponentContext): Sets {
  const informer = ctx.informer(replicationcontrollers);
  return {
    get(key) {
      const found = informer.get(key);
      return found && asReplicaSet(found);
    },
    list: (options) => informer.list(options).map(asReplicaSet),
    onAdd: (run) => informer.onAdd((object) => run(asReplicaSet(object))),
    onUpdate: (run) => informer.onUpdate((before, after) =>
      run(asReplicaSet(before), asReplicaSet(after))),
    onDelete: (run) => informer.onDelete((object) => run(asReplicaSet(object))),
  };
}

/** Adapts the client methods that the ReplicaSet controller uses. */
function clientOf(ctx: ComponentContext): ResourceClient<appsv1.ReplicaSet> {
  const client = ctx.client.resource(replicationcontrollers);
  return {
    get: (key) => client.get(key).then(asReplicaSet) as Call<appsv1.ReplicaSet>,
    updateStatus: (set) => client.updateStatus(asReplicationController(set))
      .then(asReplicaSet) as Call<appsv1.ReplicaSet>,
  } as ResourceClient<appsv1.ReplicaSet>;
}
