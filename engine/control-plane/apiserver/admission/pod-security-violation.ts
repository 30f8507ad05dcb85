// Types for Pod Security rules, and functions that format their violations.
// Upstream: k8s.io/pod-security-admission/policy (helpers.go, visitor.go). The
// messages match upstream's.

import type { ObjectMeta } from '../../../machinery/api/meta.ts';
import type * as v1 from '../../../machinery/api/v1.ts';

/** A Pod or a Pod template. The rules treat both the same way. */
export interface PodLike {
  readonly metadata?: Partial<ObjectMeta>;
  readonly spec: v1.PodSpec;
}

export interface Finding {
  readonly reason: string;
  readonly detail: string;
}
/** Returns the violation, or undefined if the Pod complies. */
export type Rule = (pod: PodLike) => Finding | undefined;

/** A Pod Security check. `since` holds each revision of its rule, keyed by the
 *  Kubernetes minor version that introduced it. */
export interface Check {
  readonly id: string;
  readonly since: Readonly<Record<number, Rule>>;
  /** The ID of the baseline check that this check replaces. */
  readonly insteadOf?: string;
}

export function containersOf({ spec }: PodLike): readonly v1.Container[] {
  const { initContainers = [], containers, ephemeralContainers = [] } = spec;
  return [...initContainers, ...containers, ...ephemeralContainers];
}

export function quoted(items: Iterable<string>): string {
  return [...items].map((item) => `"${item}"`).join(', ');
}

/** Sorts the values and removes duplicates. */
export function sorted(items: Iterable<string>): readonly string[] {
  return [...new Set(items)].sort();
}

/** Formats a noun with quoted names: 'type "a"' or 'types "a", "b"'. */
export function named(word: string, names: readonly string[]): string {
  return `${plural(word, names)} ${quoted(names)}`;
}

export function plural(word: string, { length }: readonly unknown[]): string {
  return length === 1 ? word : `${word}s`;
}

/** Names the containers that break a rule, as 'container "a"'; undefined if
 *  none does. */
export function breaking(
  pod: PodLike,
  breaks: (container: v1.Container) => boolean,
): string | undefined {
  const names = containersOf(pod).filter(breaks).map(({ name }) => name);
  return names.length === 0 ? undefined : named('container', names);
}

/** Checks a securityContext field that exists on both the Pod and its
 *  containers. Returns the offenders, formatted like 'pod and container "a"',
 *  and their forbidden values. */
export function setters<T>(
  pod: PodLike,
  pick: (
    context: v1.PodSecurityContext & v1.SecurityContext,
  ) => T | undefined,
  isWrong: (value: T) => boolean,
): { readonly who: string; readonly values: readonly T[] } | undefined {
  const values: T[] = [];
  const breaks = (context: object | undefined): boolean => {
    const value = context && pick(context);
    if (value === undefined || !isWrong(value)) return false;
    values.push(value);
    return true;
  };
  const isPod = breaks(pod.spec.securityContext);
  const containers = breaking(pod, ({ securityContext }) =>
    breaks(securityContext));
  const who = [...isPod ? ['pod'] : [], ...containers ? [containers] : []];
  return who.length === 0 ? undefined : { who: who.join(' and '), values };
}
