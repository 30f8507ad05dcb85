// The profiles of `kubectl debug`: the privileges that each gives the debug
// container, and the changes that it makes to the Pod.
// Upstream: kubectl/pkg/cmd/debug/profiles.go. The behavior matches kubectl's.

import type * as v1 from '../../machinery/api/v1.ts';
import { isOn } from '../arguments.ts';
import type { Arguments } from '../arguments.ts';
import { without } from '../patches/json.ts';

/** Where the debug container runs: in the Pod, in a copy, or on a node. */
export type DebugMode = 'ephemeral' | 'copy' | 'node';

type Security = NonNullable<v1.Container['securityContext']>;

export interface Profile {
  readonly security: (old: Security, place: DebugMode) => Security | undefined;
  /** When debugging a node, `hasHost` shares the node's process, IPC and
   *  network namespaces, and `hasFiles` mounts its root filesystem at /host. */
  readonly hasHost: boolean;
  readonly hasFiles: boolean;
}

export const PROFILES: Readonly<Record<string, Profile>> = {
  baseline: { security: () => undefined, hasHost: false, hasFiles: false },
  general: {
    security: (old, place) => (place === 'node'
      ? undefined : withCapabilities(old, ['SYS_PTRACE'])),
    hasHost: true, hasFiles: true,
  },
  legacy: { security: (old) => old, hasHost: true, hasFiles: true },
  netadmin: {
    security: (old) => withCapabilities(old, ['NET_ADMIN', 'NET_RAW']),
    hasHost: true, hasFiles: false,
  },
  restricted: {
    security: () => ({
      allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] },
      runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' },
    }),
    hasHost: false, hasFiles: false,
  },
  sysadmin: {
    security: (old) => ({ ...old, privileged: true }),
    hasHost: true, hasFiles: true,
  },
};

function withCapabilities(old: Security, add: readonly string[]): Security {
  const { capabilities } = old;
  return { ...old, capabilities: {
    ...capabilities, add: [...capabilities?.add ?? [], ...add],
  } };
}

export function secured<T extends Pick<v1.Container, 'securityContext'>>(
  container: T,
  { security }: Profile,
  place: DebugMode,
): T {
  const { securityContext = {}, ...rest } = container;
  const next = security(securityContext, place);
  const isPlain = next === undefined || Object.keys(next).length === 0;
  return { ...rest, ...(!isPlain && { securityContext: next }) } as T;
}

/** Gives a single-container Pod the host namespaces and the /host mount, if the
 *  profile allows them. */
export function onHost(spec: v1.PodSpec, profile: Profile): v1.PodSpec {
  const host = { hostIPC: true, hostNetwork: true, hostPID: true };
  const name = 'host-root';
  const [container] = spec.containers;
  return {
    ...spec, ...(profile.hasHost && host),
    ...(profile.hasFiles && {
      containers: [{
        ...container!, volumeMounts: [{ mountPath: '/host', name }],
      }],
      volumes: [{ name, hostPath: { path: '/' } }],
    }),
  };
}

/** Builds the copy of a Pod for `kubectl debug --copy-to`. Labels are dropped
 *  so that no Service or controller mistakes the copy for the original.
 *  Annotations and probes are dropped too. The --keep-* flags preserve these
 *  fields. */
export function copied(
  { metadata, spec }: v1.Pod,
  args: Arguments,
): Pick<v1.Pod, 'spec'> & { readonly metadata: object } {
  const { labels, annotations } = metadata;
  const { initContainers, shareProcessNamespace, ...others } = spec;
  const rest = without(others, 'ephemeralContainers') as typeof others;
  const containers = spec.containers.map((container) => {
    const { livenessProbe, readinessProbe, startupProbe, ...kept } = container;
    return {
      ...kept,
      ...(isOn(args, 'keep-liveness') && livenessProbe && { livenessProbe }),
      ...(isOn(args, 'keep-readiness') && readinessProbe && { readinessProbe }),
      ...(isOn(args, 'keep-startup') && startupProbe && { startupProbe }),
    };
  });
  const keepsInit = isOn(args, 'keep-init-containers', true);
  return {
    metadata: {
      ...(isOn(args, 'keep-labels') && labels && { labels }),
      ...(isOn(args, 'keep-annotations') && annotations && { annotations }),
    },
    spec: {
      ...rest, containers,
      ...(keepsInit && initContainers && { initContainers }),
      shareProcessNamespace: args.flags.has('share-processes')
        ? isOn(args, 'share-processes') : shareProcessNamespace ?? true,
    },
  };
}
