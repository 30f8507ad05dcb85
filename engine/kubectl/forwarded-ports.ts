// Resolves the port arguments of `kubectl port-forward` to Pod port numbers.
// Upstream: kubectl/pkg/cmd/portforward and pkg/util/service_port.go, and
// parsePorts of client-go/tools/portforward. The messages match kubectl's.

import type * as v1 from '../machinery/api/v1.ts';
import { UsageError } from './errors.ts';

export interface ForwardedPort {
  /** The local port to listen on. 0 picks any free port. */
  readonly local: number;
  readonly remote: number;
}

const PORT_MAX = 65_535;

/** Parses '8080:80', '80', ':80' or '8080:http'. For a Service, the remote part
 *  names a Service port and resolves to its `targetPort`. */
export function forwardedPort(
  word: string,
  pod: v1.Pod,
  service: v1.Service | undefined,
): ForwardedPort {
  const parts = word.split(':');
  if (parts.length > 2) throw new UsageError(`invalid port format '${word}'`);
  const asked = parts.at(-1)!;
  if (asked === '') throw new UsageError('remote port cannot be empty');
  const named = service && servicePort(service, asked);
  const target = service?.spec.clusterIP === 'None'
    ? named?.port : named?.targetPort;
  const remote = containerPort(pod, String(target ?? asked));
  if (remote === 0) throw new UsageError('remote port must be > 0');
  const local = parts.length === 1
    ? named?.port ?? remote : numberOf('local', parts[0] || '0');
  return { local, remote };
}

function servicePort(
  { metadata: { name }, spec: { ports = [] } }: v1.Service,
  asked: string,
): v1.ServicePort {
  const isNumber = /^\d+$/.test(asked);
  const found = ports.find((each) =>
    (isNumber ? each.port === Number(asked) : each.name === asked));
  if (found !== undefined) return found;
  throw new UsageError(isNumber
    ? `Service ${name} does not have a service port ${asked}`
    : `Service '${name}' does not have a named port '${asked}'`);
}

function containerPort({ metadata, spec }: v1.Pod, asked: string): number {
  if (/^\d+$/.test(asked)) return numberOf('remote', asked);
  const found = [...spec.containers, ...spec.initContainers ?? []]
    .flatMap(({ ports = [] }) => ports).find(({ name }) => name === asked);
  if (found !== undefined) return found.containerPort;
  throw new UsageError(`Pod '${metadata.name}' does not have a named port '${
    asked}'`);
}

function numberOf(side: 'local' | 'remote', text: string): number {
  const isNumber = /^\d+$/.test(text);
  if (isNumber && Number(text) <= PORT_MAX) return Number(text);
  throw new UsageError(`error parsing ${side} port '${text}': strconv.`
    + `ParseUint: parsing "${text}": ${
      isNumber ? 'value out of range' : 'invalid syntax'}`);
}
