// What each slot may ask of a real cluster, and nothing else: the learner's
// file has the rights of the one who runs it, and must not use them all. The
// rows are what Kubernetes' own roles grant, as far as an exercise needs it.

import { groupResource } from '../../engine/entry/api-client.ts';
import type { ApiRequest, Verb } from '../../engine/entry/api-client.ts';

export interface Right {
  /** '' is the core group. */
  readonly group: string;
  readonly resource: string;
  readonly subresource?: string;
  readonly verbs: readonly Verb[];
  /** What a file may want and can do without: it is granted here, but
   *  whoever runs the file need not have it. */
  readonly more?: readonly Verb[];
  /** Only there. By default everywhere. */
  readonly namespace?: string;
  /** Only the object of this name. */
  readonly name?: string;
  /** Only lists and watches that choose by this. No role can say so. */
  readonly fieldSelector?: string;
}

const READ: readonly Verb[] = ['get', 'list', 'watch'];

const EVENTS: Right = {
  group: '', resource: 'events', verbs: ['create', 'patch'],
};
const POD_STATUS: Right = {
  group: '', resource: 'pods', subresource: 'status', verbs: ['patch'],
};
const LEASES = 'coordination.k8s.io';

export const REPLICASETS = 'replicaset-controller';

interface Row {
  readonly rights: readonly Right[];
  /** Where the Lease is that only one file at a time can hold. */
  readonly home: string;
}

// #region rights
const ROWS: Readonly<Record<string, Row>> = {
  'node-lifecycle-controller': {
    home: 'kube-system',
    rights: [
      { group: '', resource: 'nodes', verbs: [...READ, 'patch'] },
      {
        group: '', resource: 'nodes', subresource: 'status',
        verbs: ['update'],
      },
      { group: '', resource: 'pods', verbs: READ },
      { ...POD_STATUS, verbs: ['update'] },
      {
        group: LEASES, resource: 'leases', verbs: READ,
        namespace: 'kube-node-lease',
      },
      EVENTS,
    ],
  },
  'taint-eviction-controller': {
    home: 'kube-system',
    rights: [
      { group: '', resource: 'nodes', verbs: READ },
      { group: '', resource: 'pods', verbs: [...READ, 'delete'] },
      { ...POD_STATUS, more: ['update'] },
      EVENTS,
    ],
  },
  [REPLICASETS]: {
    home: 'kube-system',
    rights: [
      { group: 'apps', resource: 'replicasets', verbs: READ },
      {
        group: 'apps', resource: 'replicasets', subresource: 'status',
        verbs: ['update'], more: ['patch'],
      },
      {
        group: '', resource: 'pods',
        verbs: [...READ, 'create', 'patch', 'delete'],
      },
      { ...EVENTS, verbs: [], more: EVENTS.verbs },
    ],
  },
  'deployment-controller': {
    home: 'kube-system',
    rights: [
      { group: 'apps', resource: 'deployments', verbs: READ },
      {
        group: 'apps', resource: 'deployments', subresource: 'status',
        verbs: ['update'],
      },
      {
        group: 'apps', resource: 'replicasets',
        verbs: [...READ, 'create', 'update', 'patch', 'delete'],
      },
      { group: '', resource: 'pods', verbs: READ },
      { group: '', resource: 'nodes', verbs: READ },
      EVENTS,
    ],
  },
  // A Pod's way to its node is a binding; nothing else of a Pod's is its own
  // to write but the condition that says why there is none.
  'kube-scheduler': {
    home: 'kube-system',
    rights: [
      { group: '', resource: 'nodes', verbs: READ },
      { group: '', resource: 'pods', verbs: READ },
      {
        group: '', resource: 'pods', subresource: 'binding',
        verbs: ['create'],
      },
      POD_STATUS,
      { ...EVENTS, group: 'events.k8s.io' },
    ],
  },
  // Whoever has this one namespace of a shared cluster has enough.
  'controllers/keep-one': {
    home: 'ferry',
    rights: [
      {
        group: '', resource: 'pods', verbs: [...READ, 'create'],
        more: ['patch'], namespace: 'ferry',
      },
      {
        group: '', resource: 'serviceaccounts', verbs: READ,
        namespace: 'ferry',
      },
      { ...EVENTS, verbs: [], more: EVENTS.verbs, namespace: 'ferry' },
    ],
  },
  // Watches all ConfigMaps there, since each new one may bring passengers.
  'controllers/turnstile': {
    home: 'ferry',
    rights: [
      {
        group: '', resource: 'configmaps', verbs: ['list', 'watch'],
        namespace: 'ferry',
      },
      {
        group: '', resource: 'configmaps', verbs: ['get', 'update', 'patch'],
        namespace: 'ferry', name: 'passengers',
      },
    ],
  },
};
// #endregion rights

/** Rights that an exercise needs beyond those of its slot, by its name. */
const BEYOND: Readonly<Record<string, readonly Right[]>> = {
  'scheduler-preempt': [
    { group: '', resource: 'pods', verbs: ['delete'] },
    { group: 'policy', resource: 'poddisruptionbudgets', verbs: READ },
  ],
};

const KUBELET = 'kubelet/';
const NODE_LEASES = {
  group: LEASES, resource: 'leases', namespace: 'kube-node-lease',
};

/** A kubelet has a node of its own, and its Pods. Upstream's node authorizer
 *  and the admission plugin NodeRestriction say the same of it; here the rest
 *  of what they say is in node/kubelet-guard.ts. */
function kubeletRights(nodeName: string): readonly Right[] {
  return [
    { group: '', resource: 'nodes', verbs: [...READ, 'create'] },
    {
      group: '', resource: 'nodes', subresource: 'status', verbs: ['patch'],
      name: nodeName,
    },
    {
      group: '', resource: 'pods', verbs: ['list', 'watch'],
      fieldSelector: `spec.nodeName=${nodeName}`,
    },
    { group: '', resource: 'pods', verbs: ['delete'] },
    { group: '', resource: 'services', verbs: [], more: ['list', 'watch'] },
    POD_STATUS,
    { ...NODE_LEASES, verbs: ['get', 'update'], name: nodeName },
    { ...NODE_LEASES, verbs: ['create'] },
    EVENTS,
  ];
}

/** What attach itself needs to take a kubelet's node back. */
export function removalRights(nodeName: string): readonly Right[] {
  return [
    { group: '', resource: 'nodes', verbs: ['get'] },
    { group: '', resource: 'nodes', verbs: ['delete'], name: nodeName },
    { group: '', resource: 'pods', verbs: ['list', 'delete'] },
    { ...NODE_LEASES, verbs: ['get', 'delete'], name: nodeName },
    {
      group: LEASES, resource: 'leases', verbs: ['get', 'delete'],
      ...leaseOf(`${KUBELET}${nodeName}`),
    },
  ];
}

/** The slots that can be filled from outside. */
export const ATTACHABLE: readonly string[] = [...Object.keys(ROWS), 'kubelet'];

/** The node of the kubelet that stands in a slot: 'kubelet/node-1'. */
export function nodeNameIn(slot: string): string | undefined {
  return slot.startsWith(KUBELET) ? slot.slice(KUBELET.length) : undefined;
}

/** Undefined if the slot cannot be filled from outside. `slug` names the
 *  exercise, if it may need more than others of its slot. */
export function rightsOf(
  slot: string, slug = '',
): readonly Right[] | undefined {
  const nodeName = nodeNameIn(slot);
  if (nodeName !== undefined) return kubeletRights(nodeName);
  if (!Object.hasOwn(ROWS, slot)) return undefined;
  return [...ROWS[slot]!.rights, ...BEYOND[slug] ?? []];
}

/** Tells whether whoever has these rights may send a Pod away. */
export function mayEvict(rights: readonly Right[]): boolean {
  return rights.some(({ resource, subresource, verbs }) =>
    resource === 'pods' && subresource === undefined
    && verbs.includes('delete'));
}

export interface LeaseName {
  readonly namespace: string;
  readonly name: string;
}

/** The Lease that whoever stands in a slot holds. Schedulers of several
 *  names do not get into each other's way. */
export function leaseOf(slot: string, schedulerName?: string): LeaseName {
  const place = schedulerName ?? slot.replace(/^.*\//, '');
  // A scheduler's name may have signs that a Lease's cannot.
  const word = place.toLowerCase().replace(/[^a-z0-9]+/g, '-');
  const name = `clusterwright-${word.replace(/^clusterwright-/, '')}`;
  return { namespace: ROWS[slot]?.home ?? 'kube-system', name };
}

/** What whoever attaches a file needs: its rights, and those of attach
 *  itself. One for each object of a role. */
export function neededRights(
  slot: string,
  schedulerName?: string,
  rights: readonly Right[] = rightsOf(slot) ?? [],
): readonly Right[] {
  const nodeName = nodeNameIn(slot);
  const byPlace = new Map<string, Right>();
  for (const right of [
    ...rights, ...leaseRights(leaseOf(slot, schedulerName)),
    ...nodeName === undefined ? [] : removalRights(nodeName),
  ]) {
    const place = `${roleText(right)} ${right.name ?? ''}`;
    const { verbs = [] } = byPlace.get(place) ?? {};
    const all = [...new Set([...verbs, ...right.verbs])];
    byPlace.set(place, { ...right, verbs: all });
  }
  return [...byPlace.values()].filter(({ verbs }) => verbs.length > 0);
}

export function leaseRights(
  { namespace, name }: LeaseName,
): readonly Right[] {
  const leases = { group: LEASES, resource: 'leases', namespace };
  return [
    { ...leases, name, verbs: ['get', 'update'] },
    // Nobody can be given the right to create an object of one name.
    { ...leases, verbs: ['create'] },
  ];
}

export function isGranted(
  rights: readonly Right[],
  request: ApiRequest,
): boolean {
  return rights.some((right) => right.group === request.group
    && right.resource === request.resource
    && right.subresource === request.subresource
    && allVerbs(right).includes(request.verb)
    && (right.namespace === undefined
      || right.namespace === request.namespace)
    && (right.name === undefined || right.name === request.name)
    && (right.fieldSelector === undefined
      || right.fieldSelector === request.options?.fieldSelector));
}

function allVerbs({ verbs, more = [] }: Right): readonly Verb[] {
  return [...verbs, ...more];
}

/** 'nodes/status', 'leases in kube-node-lease' */
function placeText(right: Right): string {
  const { resource, subresource, namespace } = right;
  const name = subresource === undefined
    ? resource : `${resource}/${subresource}`;
  return namespace === undefined ? name : `${name} in ${namespace}`;
}

/** As a role wants it: 'leases.coordination.k8s.io in kube-node-lease' */
export function roleText(right: Right): string {
  return placeText({ ...right, resource: groupResource(right) });
}

/** 'nodes, pods' */
export function readText(rights: readonly Right[]): string {
  return rights.filter(({ verbs }) => verbs.includes('list'))
    .map(placeText).join(', ');
}

/** 'nodes (update, patch), events (create, patch)' */
export function writeText(rights: readonly Right[]): string {
  const byPlace = new Map<string, Verb[]>();
  for (const right of rights) {
    const verbs = allVerbs(right).filter((verb) => !READ.includes(verb));
    if (verbs.length === 0) continue;
    const place = placeText(right);
    byPlace.set(place, [...byPlace.get(place) ?? [], ...verbs]);
  }
  return [...byPlace].map(([place, verbs]) => `${place} (${verbs.join(', ')})`)
    .join(', ');
}
