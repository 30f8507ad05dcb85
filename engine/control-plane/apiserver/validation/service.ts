// Services. Upstream: pkg/apis/core/validation validateService. Same for one
// family of addresses; services/ checks the ranges of addresses and node ports
// that it gives out.

import {
  dnsLabel, dnsSubdomain, qualifiedName,
} from '../../../machinery/api/names.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { checkAddress } from './address.ts';
import {
  given, isRepeated, named, needed, oneOf, portNumber, struct,
} from './checks.ts';
import { checkProtocol } from './container.ts';
import { checkLabels } from './meta.ts';
import type { Place } from './place.ts';
import { checkPort } from './probe.ts';
import { checkAccess, checkBalancerKept } from './service-external-access.ts';

const AFFINITY_SECONDS_MAX = 86_400;

export function checkService({ spec }: v1.Service, root: Place): void {
  const at = root.at('spec');
  const { ports = [], type = '' } = spec;
  const isHeadless = spec.clusterIP === 'None' ||
    spec.clusterIPs?.[0] === 'None';
  if (ports.length === 0 && !isHeadless && type !== 'ExternalName') {
    at.at('ports').required();
  }
  if (isHeadless && (type === 'LoadBalancer' || type === 'NodePort')) {
    at.at('clusterIPs').item(0)
      .invalid('None', `may not be set to 'None' for ${type} services`);
  }
  if (type === 'ExternalName') checkExternalName(spec, at);
  checkServicePorts(ports, at.at('ports'));
  checkLabels(spec.selector, at.at('selector'));
  checkSessionAffinity(spec, at);
  if (type !== 'ExternalName') checkClusterIPs(spec, at.at('clusterIPs'));
  checkType(type, at.at('type'));
  checkNodePorts(ports, at.at('ports'), type);
  refuseDoublePorts(ports, at.at('ports'));
  checkAccess(spec, at);
}

/** The value is shown as upstream's internal type reads. */
function refuseDoublePorts(
  ports: readonly v1.ServicePort[],
  at: Place,
): void {
  const seen = new Set<string>();
  at.each(ports, ({ protocol, port }, place) => {
    if (!isRepeated(`${protocol} ${port}`, seen)) return;
    place.duplicate({
      Name: '', Protocol: protocol, AppProtocol: null, Port: port,
      TargetPort: 0, NodePort: 0,
    });
  });
}

const checkType =
  oneOf('ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort');

export function checkAddressKept(
  { spec: now }: v1.Service,
  { spec: before }: v1.Service,
  at: Place,
): void {
  const isKept = now.type === before.type || (now.type !== 'ExternalName' &&
    before.type !== 'ExternalName');
  const [address = ''] = before.clusterIPs ?? [];
  if (isKept && address !== '' && now.clusterIPs?.[0] !== address) {
    at.at('spec').at('clusterIPs').item(0)
      .invalid(now.clusterIPs, 'may not change once set');
  }
  checkBalancerKept(now, before, at.at('spec'));
}

function checkExternalName(spec: v1.ServiceSpec, at: Place): void {
  for (const field of ['clusterIPs', 'ipFamilies', 'ipFamilyPolicy'] as const) {
    if ((spec[field] ?? []).length === 0) continue;
    at.at(field).forbidden('may not be set for ExternalName services');
  }
  const name = (spec.externalName ?? '').replace(/\.$/, '');
  needed(named(dnsSubdomain))(name, at.at('externalName'));
}

const checkServicePort = struct<v1.ServicePort>({
  port: portNumber,
  protocol: checkProtocol,
  targetPort: (target = '', at) => checkPort(target, at),
  appProtocol: given(named(qualifiedName)),
});

function checkServicePorts(ports: readonly v1.ServicePort[], at: Place): void {
  const names = new Set<string>();
  at.each(ports, (port, place) => {
    const { name = '' } = port;
    const field = place.at('name');
    if (name !== '') {
      field.name(name, dnsLabel);
      if (isRepeated(name, names)) field.duplicate(name);
    } else if (ports.length > 1) field.required();
    checkServicePort(port, place);
  });
}

const checkAffinityName = oneOf('ClientIP', 'None');

function checkSessionAffinity(spec: v1.ServiceSpec, at: Place): void {
  const { sessionAffinity: affinity, sessionAffinityConfig: config } = spec;
  checkAffinityName(affinity, at.at('sessionAffinity'));
  const place = at.at('sessionAffinityConfig');
  if (affinity === 'None' && config !== undefined) {
    place.forbidden('must not be set when session affinity is None');
  }
  if (affinity !== 'ClientIP') return;
  const seconds = config?.clientIP?.timeoutSeconds;
  const field = place.at('clientIP').at('timeoutSeconds');
  if (seconds === undefined) field.required();
  else if (seconds <= 0 || seconds > AFFINITY_SECONDS_MAX) {
    field.invalid(seconds,
      `must be greater than 0 and less than ${AFFINITY_SECONDS_MAX}`);
  }
}

function checkClusterIPs(spec: v1.ServiceSpec, at: Place): void {
  const { clusterIP = '', clusterIPs = [] } = spec;
  if (clusterIP === '') {
    if (clusterIPs.length > 0) {
      at.invalid(clusterIPs,
        'must be empty when `clusterIP` is not specified');
    }
  } else if (clusterIPs.length === 0) at.required();
  else if (clusterIPs[0] !== clusterIP) {
    at.invalid(clusterIPs, 'first value must match `clusterIP`');
  }
  at.each(clusterIPs, (address, place, index) => {
    if (address !== 'None' || index > 0) checkAddress(address, place);
  });
}

function checkNodePorts(
  ports: readonly v1.ServicePort[],
  at: Place,
  type: string,
): void {
  const taken = new Set<string>();
  at.each(ports, ({ nodePort = 0, protocol }, place) => {
    if (nodePort === 0) return;
    const field = place.at('nodePort');
    if (type === 'ClusterIP') {
      field.forbidden("may not be used when `type` is 'ClusterIP'");
    }
    const pair = `${protocol}/${nodePort}`;
    if (isRepeated(pair, taken)) field.duplicate(nodePort);
  });
}
