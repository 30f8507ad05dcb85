// Checks for the Pod Security level "baseline", which forbids settings that
// give a Pod privileged access to its node.
// Upstream: k8s.io/pod-security-admission/policy/check_*.go. The rules,
// messages and versions match upstream's.

import type * as v1 from '../../../machinery/api/v1.ts';
import {
  breaking, containersOf, named, plural, quoted, setters, sorted,
} from './pod-security-violation.ts';
import type { Check, Finding, PodLike, Rule }
  from './pod-security-violation.ts';

const CAPABILITIES = [
  'AUDIT_WRITE', 'CHOWN', 'DAC_OVERRIDE', 'FOWNER', 'FSETID', 'KILL', 'MKNOD',
  'NET_BIND_SERVICE', 'SETFCAP', 'SETGID', 'SETPCAP', 'SETUID', 'SYS_CHROOT',
];
const SYSCTLS = [
  'kernel.shm_rmid_forced', 'net.ipv4.ip_local_port_range',
  'net.ipv4.tcp_syncookies', 'net.ipv4.ping_group_range',
  'net.ipv4.ip_unprivileged_port_start',
];
const SYSCTLS_27 = [...SYSCTLS, 'net.ipv4.ip_local_reserved_ports'];
const SYSCTLS_29 = [
  ...SYSCTLS_27, 'net.ipv4.tcp_keepalive_time', 'net.ipv4.tcp_fin_timeout',
  'net.ipv4.tcp_keepalive_intvl', 'net.ipv4.tcp_keepalive_probes',
];
const SYSCTLS_32 = [...SYSCTLS_29, 'net.ipv4.tcp_rmem', 'net.ipv4.tcp_wmem'];
const SELINUX_TYPES = [
  '', 'container_t', 'container_init_t', 'container_kvm_t',
];
const PROFILES = ['RuntimeDefault', 'Localhost'];
const APPARMOR = 'container.apparmor.security.beta.kubernetes.io/';
const SECCOMP = 'seccomp.security.alpha.kubernetes.io/pod';
const SECCOMP_OF = 'container.seccomp.security.alpha.kubernetes.io/';

/** The baseline checks, in the order in which error messages list them. */
export const BASELINE: readonly Check[] = [
  { id: 'appArmorProfile', since: { 0: appArmor } },
  { id: 'capabilities_baseline', since: { 0: capabilities } },
  { id: 'hostNamespaces', since: { 0: hostNamespaces } },
  { id: 'hostPathVolumes', since: { 0: hostPathVolumes } },
  { id: 'hostPorts', since: { 0: hostPorts } },
  { id: 'hostProbesAndHostLifecycle', since: { 34: hostProbes } },
  { id: 'privileged', since: { 0: privileged } },
  { id: 'procMount', since: { 0: procMount, 35: unlessOwnUsers(procMount) } },
  { id: 'seLinuxOptions', since: {
    0: seLinux(SELINUX_TYPES),
    31: seLinux([...SELINUX_TYPES, 'container_engine_t']),
  } },
  { id: 'seccompProfile_baseline', since: { 0: oldSeccomp, 19: seccomp } },
  { id: 'sysctls', since: {
    0: sysctls(SYSCTLS), 27: sysctls(SYSCTLS_27), 29: sysctls(SYSCTLS_29),
    32: sysctls(SYSCTLS_32),
  } },
  { id: 'windowsHostProcess', since: { 0: hostProcess } },
];

/** Skips a rule for Pods with `hostUsers: false`, because root in a user
 *  namespace is unprivileged on the node. */
export function unlessOwnUsers(rule: Rule): Rule {
  return (pod) => (pod.spec.hostUsers === false ? undefined : rule(pod));
}

function appArmor(pod: PodLike): Finding | undefined {
  const found = setters(pod, ({ appArmorProfile }) => appArmorProfile?.type,
    (type) => !PROFILES.includes(type));
  const notes = Object.entries(pod.metadata?.annotations ?? {})
    .filter(([key, value]) => key.startsWith(APPARMOR) && value !== ''
      && value !== 'runtime/default' && !value.startsWith('localhost/'))
    .map(([key, value]) => `${key}=${JSON.stringify(value)}`).sort();
  const who = [
    ...found ? [found.who] : [],
    ...notes.length > 0 ? [plural('annotation', notes)] : [],
  ];
  if (who.length === 0) return undefined;
  const values = [...sorted(found?.values ?? []), ...notes];
  return {
    reason: plural('forbidden AppArmor profile', values),
    detail: `${who.join(' and ')} must not set AppArmor profile type to ${
      quoted(values)}`,
  };
}

function capabilities(pod: PodLike): Finding | undefined {
  const others = ({ securityContext }: v1.Container): readonly string[] =>
    (securityContext?.capabilities?.add ?? []).filter((name) =>
      !CAPABILITIES.includes(name));
  const who = breaking(pod, (container) => others(container).length > 0);
  return who === undefined ? undefined : {
    reason: 'non-default capabilities',
    detail: `${who} must not include ${
      quoted(sorted(containersOf(pod).flatMap(others)))
    } in securityContext.capabilities.add`,
  };
}

function hostNamespaces({ spec }: PodLike): Finding | undefined {
  const shared = (['hostNetwork', 'hostPID', 'hostIPC'] as const)
    .filter((field) => spec[field] === true);
  return shared.length === 0 ? undefined : {
    reason: 'host namespaces',
    detail: shared.map((field) => `${field}=true`).join(', '),
  };
}

function hostPathVolumes({ spec: { volumes = [] } }: PodLike):
  Finding | undefined {
  const names = volumes.filter(({ hostPath }) => hostPath !== undefined)
    .map(({ name }) => name);
  return names.length === 0 ? undefined
    : { reason: 'hostPath volumes', detail: named('volume', names) };
}

function hostPorts(pod: PodLike): Finding | undefined {
  const taken = ({ ports = [] }: v1.Container): readonly string[] =>
    ports.flatMap(({ hostPort }) => (hostPort ? [String(hostPort)] : []));
  const who = breaking(pod, (container) => taken(container).length > 0);
  const all = sorted(containersOf(pod).flatMap(taken));
  return who === undefined ? undefined : {
    reason: 'hostPort',
    detail: `${who} ${uses(who)} ${plural('hostPort', all)} ${all.join(', ')}`,
  };
}

function uses(who: string): string {
  return who.startsWith('containers ') ? 'use' : 'uses';
}

function hostProbes(pod: PodLike): Finding | undefined {
  const hosts = (container: v1.Container): readonly string[] => {
    const { livenessProbe, readinessProbe, startupProbe, lifecycle }
      = container;
    return [
      livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart,
      lifecycle?.preStop,
    ].flatMap((asks) => [asks?.httpGet?.host, asks?.tcpSocket?.host])
      .filter((host): host is string => Boolean(host));
  };
  const names = sorted(containersOf(pod)
    .filter((container) => hosts(container).length > 0)
    .map(({ name }) => name));
  if (names.length === 0) return undefined;
  const reason = 'probe or lifecycle host';
  const all = sorted(containersOf(pod).flatMap(hosts));
  const who = named('container', names);
  return { reason, detail: `${who} ${uses(who)} ${named(reason, all)}` };
}

function privileged(pod: PodLike): Finding | undefined {
  const who = breaking(pod, ({ securityContext }) =>
    securityContext?.privileged === true);
  return who === undefined ? undefined : {
    reason: 'privileged',
    detail: `${who} must not set securityContext.privileged=true`,
  };
}

export function procMount(pod: PodLike): Finding | undefined {
  const other = ({ securityContext }: v1.Container): readonly string[] => {
    const { procMount: type = 'Default' } = securityContext ?? {};
    return type === 'Default' ? [] : [type];
  };
  const who = breaking(pod, (container) => other(container).length > 0);
  return who === undefined ? undefined : {
    reason: 'procMount',
    detail: `${who} must not set securityContext.procMount to ${
      quoted(sorted(containersOf(pod).flatMap(other)))}`,
  };
}

function seLinux(types: readonly string[]): Rule {
  return (pod) => {
    const found = setters(pod, ({ seLinuxOptions }) => seLinuxOptions,
      ({ type = '', user, role }) =>
        !types.includes(type) || Boolean(user) || Boolean(role));
    if (found === undefined) return undefined;
    const { who, values } = found;
    const others = sorted(values.map(({ type = '' }) => type)
      .filter((type) => !types.includes(type)));
    const said = [
      ...others.length > 0 ? [named('type', others)] : [],
      ...values.some(({ user }) => user) ? ['user may not be set'] : [],
      ...values.some(({ role }) => role) ? ['role may not be set'] : [],
    ];
    return {
      reason: 'seLinuxOptions',
      detail: `${who} set forbidden securityContext.seLinuxOptions: ${
        said.join('; ')}`,
    };
  };
}

/** Checks the seccomp annotations, which predate the seccompProfile field. */
function oldSeccomp(pod: PodLike): Finding | undefined {
  const { annotations = {} } = pod.metadata ?? {};
  const keys = [
    SECCOMP, ...containersOf(pod).map(({ name }) => SECCOMP_OF + name),
  ];
  const wrong = sorted(keys.flatMap((key) => {
    const value = annotations[key];
    const isKept = value === undefined || value === 'runtime/default'
      || value === 'docker/default' || value.startsWith('localhost/');
    return isKept ? [] : [`${key}=${JSON.stringify(value)}`];
  }));
  return wrong.length === 0 ? undefined : {
    reason: 'seccompProfile',
    detail: `forbidden ${plural('annotation', wrong)} ${wrong.join(', ')}`,
  };
}

export function isSeccompKept(type: string | undefined): boolean {
  return type !== undefined && PROFILES.includes(type);
}

export function seccomp(pod: PodLike): Finding | undefined {
  const found = setters(pod, ({ seccompProfile }) => seccompProfile?.type,
    (type) => !isSeccompKept(type));
  return found && {
    reason: 'seccompProfile',
    detail: `${found.who} must not set securityContext.seccompProfile.type to ${
      quoted(sorted(found.values))}`,
  };
}

function sysctls(allowed: readonly string[]): Rule {
  return ({ spec: { securityContext } }) => {
    const names = (securityContext?.sysctls ?? []).map(({ name }) => name)
      .filter((name) => !allowed.includes(name));
    return names.length === 0 ? undefined
      : { reason: 'forbidden sysctls', detail: names.join(', ') };
  };
}

function hostProcess(pod: PodLike): Finding | undefined {
  const found = setters(pod, ({ windowsOptions }) =>
    windowsOptions?.hostProcess, (value) => value);
  return found && {
    reason: 'hostProcess',
    detail: `${found.who} must not set `
      + 'securityContext.windowsOptions.hostProcess=true',
  };
}
