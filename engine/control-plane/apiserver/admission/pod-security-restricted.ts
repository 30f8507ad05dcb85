// The checks of the Pod Security level "restricted", which apply on top of the
// "baseline" checks. A Pod must explicitly give up privileges to pass them.
// Upstream: k8s.io/pod-security-admission/policy/check_*.go. The rules,
// messages and versions match upstream's.

import type * as v1 from '../../../machinery/api/v1.ts';
import {
  isSeccompKept, procMount, seccomp, unlessOwnUsers,
} from './pod-security-baseline.ts';
import {
  breaking, containersOf, named, plural, quoted, setters, sorted,
} from './pod-security-violation.ts';
import type { Check, Finding, PodLike, Rule }
  from './pod-security-violation.ts';

const VOLUMES = [
  'configMap', 'csi', 'downwardAPI', 'emptyDir', 'ephemeral', 'image',
  'persistentVolumeClaim', 'projected', 'secret',
];

/** The restricted checks, in the order in which error messages list them. */
export const RESTRICTED: readonly Check[] = [
  { id: 'allowPrivilegeEscalation', since: {
    8: escalation, 25: unlessWindows(escalation),
  } },
  { id: 'capabilities_restricted', insteadOf: 'capabilities_baseline', since: {
    22: capabilities, 25: unlessWindows(capabilities),
  } },
  { id: 'procMount_restricted', insteadOf: 'procMount', since: {
    35: procMount,
  } },
  { id: 'restrictedVolumes', insteadOf: 'hostPathVolumes', since: {
    0: volumeTypes,
  } },
  { id: 'runAsNonRoot', since: { 0: nonRoot, 35: unlessOwnUsers(nonRoot) } },
  { id: 'runAsUser', since: { 23: rootUser, 35: unlessOwnUsers(rootUser) } },
  { id: 'seccompProfile_restricted', insteadOf: 'seccompProfile_baseline',
    since: { 19: demandedSeccomp, 25: unlessWindows(demandedSeccomp) } },
];

/** Skips a rule for Windows Pods, which cannot set the field that it checks. */
function unlessWindows(rule: Rule): Rule {
  return (pod) => (pod.spec.os?.name === 'windows' ? undefined : rule(pod));
}

function escalation(pod: PodLike): Finding | undefined {
  const who = breaking(pod, ({ securityContext }) =>
    securityContext?.allowPrivilegeEscalation !== false);
  return who === undefined ? undefined : {
    reason: 'allowPrivilegeEscalation != false',
    detail: `${who} must set securityContext.allowPrivilegeEscalation=false`,
  };
}

function capabilities(pod: PodLike): Finding | undefined {
  const added = ({ securityContext }: v1.Container): readonly string[] =>
    (securityContext?.capabilities?.add ?? []).filter((name) =>
      name !== 'NET_BIND_SERVICE');
  const keeping = breaking(pod, ({ securityContext }) =>
    securityContext?.capabilities?.drop?.includes('ALL') !== true);
  const adding = breaking(pod, (container) => added(container).length > 0);
  const said = [
    ...keeping
      ? [`${keeping} must set securityContext.capabilities.drop=["ALL"]`] : [],
    ...adding ? [`${adding} must not include ${
      quoted(sorted(containersOf(pod).flatMap(added)))
    } in securityContext.capabilities.add`] : [],
  ];
  return said.length === 0 ? undefined
    : { reason: 'unrestricted capabilities', detail: said.join('; ') };
}

function volumeTypes({ spec: { volumes = [] } }: PodLike): Finding | undefined {
  const typeOf = (volume: v1.Volume): string =>
    Object.keys(volume).find((key) => key !== 'name') ?? 'unknown';
  const wrong = volumes.filter((volume) => !VOLUMES.includes(typeOf(volume)));
  if (wrong.length === 0) return undefined;
  const types = sorted(wrong.map(typeOf));
  return {
    reason: 'restricted volume types',
    detail: `${named('volume', wrong.map(({ name }) => name))} ${
      wrong.length === 1 ? 'uses' : 'use'} ${
      plural('restricted volume type', types)} ${quoted(types)}`,
  };
}

function nonRoot(pod: PodLike): Finding | undefined {
  const reason = 'runAsNonRoot != true';
  const found = setters(pod, ({ runAsNonRoot }) => runAsNonRoot,
    (value) => !value);
  if (found !== undefined) {
    return { reason, detail: `${found.who} must not set `
      + 'securityContext.runAsNonRoot=false' };
  }
  if (pod.spec.securityContext?.runAsNonRoot === true) return undefined;
  const who = breaking(pod, ({ securityContext }) =>
    securityContext?.runAsNonRoot === undefined);
  return who === undefined ? undefined : {
    reason,
    detail: `pod or ${who} must set securityContext.runAsNonRoot=true`,
  };
}

function rootUser(pod: PodLike): Finding | undefined {
  const found = setters(pod, ({ runAsUser }) => runAsUser,
    (value) => value === 0);
  return found && {
    reason: 'runAsUser=0', detail: `${found.who} must not set runAsUser=0`,
  };
}

function demandedSeccomp(pod: PodLike): Finding | undefined {
  const found = seccomp(pod);
  if (found !== undefined) return found;
  if (isSeccompKept(pod.spec.securityContext?.seccompProfile?.type)) {
    return undefined;
  }
  const who = breaking(pod, ({ securityContext }) =>
    securityContext?.seccompProfile === undefined);
  return who === undefined ? undefined : {
    reason: 'seccompProfile',
    detail: `pod or ${who} must set securityContext.seccompProfile.type to `
      + '"RuntimeDefault" or "Localhost"',
  };
}
