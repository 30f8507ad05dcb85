// `kubectl describe` output for containers: with their status in a Pod, and
// without it in a Pod template.
// Upstream: pkg/describe describeContainers. The lines and their order match
// kubectl's.

import type * as v1 from '../../machinery/api/v1.ts';
import { milliValue } from '../../machinery/api/quantity.ts';
import {
  bracketed, longTime, NONE, pairs, writeAmounts, yesNo,
} from './format-values.ts';
import type { TabWriter } from './tab-writer.ts';

export interface PodContext {
  /** Absent for the containers of a template. */
  readonly statuses?: readonly v1.ContainerStatus[] | undefined;
  /** The Pod whose fields `fieldRef` and `resourceFieldRef` read. */
  readonly pod?: v1.Pod;
}

export function writeContainers(
  sheet: TabWriter,
  title: string,
  containers: readonly v1.Container[],
  { statuses, pod }: PodContext = {},
): void {
  const [indent, nameIndent] = pod === undefined ? ['  ', ' '] : ['', ''];
  const none = containers.length === 0 ? ' <none>' : '';
  sheet.line(0, `${indent}${title}:${none}`);
  for (const container of containers) {
    const status = statuses?.find(({ name }) => name === container.name);
    sheet.line(1, `${nameIndent}${container.name}:`);
    writeImage(sheet, container, status);
    writeWords(sheet, 'Command', container.command);
    writeWords(sheet, 'Args', container.args);
    if (status !== undefined) writeStatus(sheet, status);
    writeResources(sheet, container.resources, 2);
    writeProbes(sheet, container);
    writeEnvironment(sheet, container, pod);
    writeMounts(sheet, container);
  }
}

function writeImage(
  sheet: TabWriter,
  { image = '', ports = [], securityContext }: v1.Container,
  status: v1.ContainerStatus | undefined,
): void {
  if (status !== undefined) {
    sheet.field('Container ID', status.containerID ?? '', 2);
  }
  sheet.field('Image', image, 2);
  if (status !== undefined) sheet.field('Image ID', status.imageID, 2);
  const more = ports.length > 1 ? 's' : '';
  const list = (of: (port: v1.ContainerPort) => number | undefined): string =>
    ports.map((port) => `${of(port) ?? 0}/${port.protocol ?? ''}${
      port.name === undefined ? '' : ` (${port.name})`}`).join(', ') || NONE;
  sheet.field(`Port${more}`, list(({ containerPort }) => containerPort), 2);
  sheet.field(`Host Port${more}`, list(({ hostPort }) => hostPort), 2);
  const { type, localhostProfile } = securityContext?.seccompProfile ?? {};
  if (type !== undefined) sheet.field('SeccompProfile', type, 2);
  if (type === 'Localhost') {
    sheet.field('LocalhostProfile', localhostProfile ?? '', 3);
  }
}

function writeWords(
  sheet: TabWriter,
  title: string,
  words: readonly string[] = [],
): void {
  if (words.length === 0) return;
  sheet.line(2, `${title}:`);
  for (const line of words.flatMap((word) => word.split('\n'))) {
    sheet.line(3, line);
  }
}

function writeStatus(sheet: TabWriter, status: v1.ContainerStatus): void {
  writeState(sheet, 'State', status.state);
  if (status.lastState.terminated !== undefined) {
    writeState(sheet, 'Last State', status.lastState);
  }
  sheet.field('Ready', yesNo(status.ready), 2);
  sheet.field('Restart Count', status.restartCount, 2);
}

function writeState(
  sheet: TabWriter,
  title: string,
  { running, terminated, waiting }: v1.ContainerState,
): void {
  if (running !== undefined) {
    sheet.field(title, 'Running', 2);
    return sheet.field('Started', longTime(running.startedAt), 3);
  }
  sheet.field(title, terminated === undefined ? 'Waiting' : 'Terminated', 2);
  const reason = (terminated ?? waiting)?.reason;
  if (reason) sheet.field('Reason', reason, 3);
  if (terminated === undefined) return;
  if (terminated.message) sheet.field('Message', terminated.message, 3);
  sheet.field('Exit Code', terminated.exitCode, 3);
  if (terminated.signal) sheet.field('Signal', terminated.signal, 3);
  sheet.field('Started', longTime(terminated.startedAt), 3);
  sheet.field('Finished', longTime(terminated.finishedAt), 3);
}

export function writeResources(
  sheet: TabWriter,
  { limits = {}, requests = {} }: v1.ResourceRequirements = {},
  level: number,
): void {
  const both = [['Limits', limits], ['Requests', requests]] as const;
  for (const [title, amounts] of both) {
    if (Object.keys(amounts).length === 0) continue;
    sheet.line(level, `${title}:`);
    writeAmounts(sheet, amounts, level + 1);
  }
}

function writeProbes(sheet: TabWriter, container: v1.Container): void {
  for (const [title, probe] of [
    ['Liveness', container.livenessProbe],
    ['Readiness', container.readinessProbe],
    ['Startup', container.startupProbe],
  ] as const) {
    if (probe !== undefined) sheet.field(title, probeText(probe), 2);
  }
}

function probeText(probe: v1.Probe): string {
  const times = `delay=${probe.initialDelaySeconds ?? 0}s `
    + `timeout=${probe.timeoutSeconds ?? 0}s `
    + `period=${probe.periodSeconds ?? 0}s `
    + `#success=${probe.successThreshold ?? 0} `
    + `#failure=${probe.failureThreshold ?? 0}`;
  const { exec, httpGet, tcpSocket, grpc } = probe;
  if (exec !== undefined) return `exec ${bracketed(exec.command)} ${times}`;
  if (httpGet !== undefined) {
    const { scheme = '', host = '', port, path = '' } = httpGet;
    const slash = path === '' || path.startsWith('/') ? '' : '/';
    return `http-get ${scheme.toLowerCase()}://${host}:${port}${slash}${path} ${
      times}`;
  }
  if (tcpSocket !== undefined) {
    return `tcp-socket ${tcpSocket.host ?? ''}:${tcpSocket.port} ${times}`;
  }
  if (grpc === undefined) return `unknown ${times}`;
  return `grpc <pod>:${grpc.port} ${grpc.service ?? ''} ${times}`;
}

function writeEnvironment(
  sheet: TabWriter,
  container: v1.Container,
  pod: v1.Pod | undefined,
): void {
  const { env = [], envFrom = [] } = container;
  if (envFrom.length > 0) {
    sheet.line(2, 'Environment Variables from:');
    for (const { configMapRef, secretRef, prefix = '' } of envFrom) {
      const { name = '', optional = false } = configMapRef ?? secretRef ?? {};
      const kind = configMapRef === undefined ? 'Secret' : 'ConfigMap';
      const more = prefix === '' ? '' : ` with prefix '${prefix}'`;
      sheet.line(3, name, `${kind}${more}`, `Optional: ${optional}`);
    }
  }
  sheet.line(2, 'Environment:', ...(env.length === 0 ? [NONE] : []));
  for (const variable of env) {
    if (variable.valueFrom !== undefined) {
      sheet.line(3, `${variable.name}:`,
        ...sourceCells(variable.valueFrom, container, pod));
      continue;
    }
    const [first = '', ...rest] = (variable.value ?? '').split('\n');
    sheet.field(variable.name, first, 3);
    for (const line of rest) sheet.line(3, '', line);
  }
}

function sourceCells(
  { fieldRef, resourceFieldRef, secretKeyRef, configMapKeyRef }:
    v1.EnvVarSource,
  container: v1.Container,
  pod: v1.Pod | undefined,
): string[] {
  if (fieldRef !== undefined) {
    const { apiVersion = 'v1', fieldPath } = fieldRef;
    const value = pod === undefined ? '' : fieldText(pod, fieldPath);
    return [`${value} (${apiVersion}:${fieldPath})`];
  }
  if (resourceFieldRef !== undefined) {
    const { resource } = resourceFieldRef;
    return [`${amountOf(resourceFieldRef, container)} (${resource})`];
  }
  const key = secretKeyRef ?? configMapKeyRef;
  if (key === undefined) return [''];
  const kind = secretKeyRef === undefined ? 'of config map' : 'in secret';
  return [`<set to the key '${key.key}' ${kind} '${key.name ?? ''}'>`,
    `Optional: ${key.optional ?? false}`];
}

/** Resolves a `fieldRef`. As in kubectl, only metadata fields are supported,
 *  and a path cannot select an individual label. */
function fieldText({ metadata }: v1.Pod, path: string): string {
  switch (path) {
    case 'metadata.labels': return quotedPairs(metadata.labels);
    case 'metadata.annotations': return quotedPairs(metadata.annotations);
    case 'metadata.name': return metadata.name;
    case 'metadata.namespace': return metadata.namespace ?? '';
    case 'metadata.uid': return metadata.uid ?? '';
    default: return '';
  }
}

function quotedPairs(texts: Record<string, string> | undefined): string {
  return pairs(texts).map((pair) =>
    pair.replace(/=(.*)$/s, (_, value) => `=${JSON.stringify(value)}`))
    .join('\n');
}

/** Resolves a `resourceFieldRef` such as 'limits.cpu', in units of its
 *  divisor. */
function amountOf(
  { resource, divisor = '1' }: v1.ResourceFieldSelector,
  { resources }: v1.Container,
): string {
  const [of, name = ''] = resource.split('.');
  const amounts = of === 'limits' ? resources?.limits : resources?.requests;
  const unit = milliValue(divisor) || 1_000;
  const value = Math.ceil(milliValue(amounts?.[name] ?? '0') / unit);
  const isFree = value === 0 && /^limits\.(cpu|memory)$/.test(resource);
  return isFree ? 'node allocatable' : String(value);
}

function writeMounts(
  sheet: TabWriter,
  { volumeMounts = [], volumeDevices = [] }: v1.Container,
): void {
  const none = volumeMounts.length === 0 ? [NONE] : [];
  sheet.line(2, 'Mounts:', ...none);
  const mounts = volumeMounts.toSorted((a, b) =>
    (a.mountPath < b.mountPath ? -1 : 1));
  for (const { mountPath, name, readOnly, subPath } of mounts) {
    const how = [readOnly === true ? 'ro' : 'rw',
      ...(subPath ? [`path=${JSON.stringify(subPath)}`] : [])];
    sheet.line(3, `${mountPath} from ${name} (${how.join(',')})`);
  }
  if (volumeDevices.length === 0) return;
  sheet.line(2, 'Devices:', ...none);
  for (const { devicePath, name } of volumeDevices) {
    sheet.line(3, `${devicePath} from ${name}`);
  }
}
