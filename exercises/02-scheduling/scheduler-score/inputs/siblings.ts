// The variants of Pods and nodes that test PodTopologySpread.

import { LOOK } from './rules.ts';
import type { NodeVariant, PodVariant } from './variants.ts';

function ownedBy(
  name: string, { kind = 'ReplicaSet', namespace = 'default' } = {},
): Pick<PodVariant, 'metadata'> {
  return {
    metadata: {
      namespace, labels: { app: 'web' },
      ownerReferences: [{
        apiVersion: 'apps/v1', kind, name, uid: `${namespace} ${kind} ${name}`,
        controller: true,
      }],
    },
  };
}
const SIBLING = ownedBy('web');
const TERMINATING: PodVariant = {
  metadata: {
    ...SIBLING.metadata, deletionTimestamp: '2026-01-01T00:00:00Z',
  },
};
const BARE: PodVariant = { metadata: { labels: { app: 'web' } } };
/** A replica of `web` whose first owner reference is not its controller. */
const SHARED: PodVariant = {
  metadata: {
    ...SIBLING.metadata,
    ownerReferences: [
      { apiVersion: 'v1', kind: 'ConfigMap', name: 'plan', uid: 'plan' },
      ...SIBLING.metadata!.ownerReferences!,
    ],
  },
};

/** A Pod of a ReplicaSet that was deleted and recreated with the same name. */
const PREDECESSOR: PodVariant = {
  metadata: {
    ...SIBLING.metadata,
    ownerReferences: [
      { ...SIBLING.metadata!.ownerReferences![0]!, uid: 'deleted' },
    ],
  },
};

const OWNERS: readonly PodVariant[] = [
  { words: 'a Pod of ReplicaSet web', ...SIBLING },
  { words: 'a Pod without a controller', look: LOOK.bare, ...BARE },
  {
    words: 'a Pod of ReplicaSet web whose first owner is a ConfigMap',
    look: LOOK.owner, ...SHARED,
  },
];

export const ONE_SIBLING: NodeVariant =
  { words: 'runs 1 web Pod', there: [SIBLING] };
const SIBLINGS: readonly NodeVariant[] = [
  { words: 'is empty' },
  { words: 'runs 2 web Pods', there: [SIBLING, SIBLING] },
  {
    words: 'runs 4 web Pods', there: [SIBLING, SIBLING, SIBLING, SIBLING],
  },
  {
    words: 'runs 1 web Pod and 2 Pods of ReplicaSet api',
    look: LOOK.owner,
    there: [SIBLING, ownedBy('api'), ownedBy('api')],
  },
  {
    words: 'runs 1 web Pod and 1 Pod of a StatefulSet also named web',
    look: LOOK.owner,
    there: [SIBLING, ownedBy('web', { kind: 'StatefulSet' })],
  },
  {
    words: 'runs 1 web Pod and 1 Pod of a ReplicaSet web in another namespace',
    look: LOOK.owner,
    there: [SIBLING, ownedBy('web', { namespace: 'other' })],
  },
  {
    words: 'runs 1 web Pod and 1 Pod of a deleted ReplicaSet also named web',
    look: LOOK.owner, there: [SIBLING, PREDECESSOR],
  },
  {
    words: 'runs 2 Pods without a controller', look: LOOK.bare,
    there: [BARE, BARE],
  },
  {
    words: 'runs 1 web Pod whose first owner is a ConfigMap',
    look: LOOK.owner, there: [SHARED],
  },
  {
    words: 'runs 2 web Pods (1 is terminating)',
    look: LOOK.active,
    there: [SIBLING, TERMINATING],
  },
  {
    words: 'has 2 web Pods (1 has failed)',
    look: LOOK.active,
    there: [SIBLING, { ...SIBLING, phase: 'Failed' }],
  },
  {
    words: 'has 2 web Pods (1 is not bound yet)',
    look: LOOK.active,
    there: [SIBLING, { ...SIBLING, phase: 'Pending', isChosen: true }],
  },
];

export const SPREAD = {
  plugin: 'PodTopologySpread', pods: OWNERS, nodes: SIBLINGS,
} as const;
