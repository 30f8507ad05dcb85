// Resolves the target of a fault to components. A target can name a component,
// all replicas of a slot, a group, a machine, or a leader or follower.

import type { Endpoint } from '../../kernel/network.ts';
import type { Builder } from '../create-cluster.ts';
import type { Part } from '../slots.ts';

const ELECTED = [
  'etcd', 'kube-scheduler', 'kube-controller-manager',
  'cloud-controller-manager',
];

/** Resolves 'leader of SLOT' or 'follower of SLOT' to the replica that has that
 *  role now, and the cloud provider's name to its API component. Returns other
 *  names unchanged. Throws if no replica has the role. */
export function resolved(builder: Builder, name: string): string {
  const { cloud } = builder.options;
  if (cloud !== undefined && [cloud, 'provider'].includes(name)) return 'cloud';
  const [, role, slot = ''] = /^(leader|follower) of (.*)$/.exec(name) ?? [];
  if (role === undefined) return name;
  const { plane, kernel } = builder;
  if (!ELECTED.includes(slot)) {
    throw new Error(
      `expected the ${role} of ${ELECTED.join(', ')}, found "${slot}"`);
  }
  if (plane === undefined) {
    throw new Error(`expected a cluster such as ha, in which ${slot} has a ${
      role}`);
  }
  const leader = plane.leaderOf(slot);
  const found = role === 'leader' ? leader : partsNamed(builder, slot).find(
    (each) => each !== leader && kernel.instance(each).state === 'running');
  if (found !== undefined) return found;
  throw new Error(`expected a ${role} of ${slot}, found none at this moment`);
}

/** Returns the components that `name` refers to, after starting any lazy ones
 *  that it names. Throws if there are none. */
export function partsNamed(builder: Builder, name: string): string[] {
  for (const part of builder.wake(builder.lazy.named(name))) {
    void builder.kernel.start(part.name);
  }
  // Controllers inside a controller manager fail together with it, so they
  // match only when they are named explicitly.
  const found = [...builder.parts.values()].filter((part) =>
    isNamed(builder, part, name) && builder.isFilled(part)
      && (part.within === undefined || [part.name, part.slot].includes(name)));
  if (found.length > 0) return found.map((part) => part.name);
  throw unknownName(builder, name);
}

/** Returns a predicate for one side of a network partition. It also matches
 *  components that start later. */
export function among(
  builder: Builder,
  names: readonly string[],
): (end: Endpoint) => boolean {
  for (const name of names) partsNamed(builder, name);
  const known = new Map<string, boolean>();
  return ({ name }) => {
    if (!known.has(name)) {
      const part = builder.parts.get(name)!;
      known.set(name, names.some((each) => isNamed(builder, part, each)));
    }
    return known.get(name)!;
  };
}

export function unknownName({ parts, nodes }: Builder, name: string): Error {
  const known = [
    ...new Set([...parts.values()].map(({ name: own, slot, within }) =>
      (within === undefined ? own : slot))),
    ...nodes.keys(),
  ].join(', ');
  return new Error(`expected a component or node (${known}), found "${name}"`);
}

function isNamed({ parts }: Builder, part: Part, name: string): boolean {
  return part.name === name || part.group === name || part.machine === name
    || part.within === name
    || (part.slot === name && !parts.has(name))
    || part.name === `controllers/${name}`;
}
