// `kubectl describe` output for Services, Endpoints, EndpointSlices, Ingresses
// and IngressClasses.
// Upstream: pkg/describe. The lines and their order match kubectl's.

import { isEndpointReady } from '../../machinery/api/endpoint-slice.ts';
import type { Process } from '../../kernel/process.ts';
import type * as discoveryv1 from '../../machinery/api/discoveryv1.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import type * as networkingv1 from '../../machinery/api/networkingv1.ts';
import { endpointslices, services } from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { SERVICE_NAME } from '../../machinery/api/well-known.ts';
import type { Client } from '../../machinery/contract/component.ts';
import type { Describer } from './describer.ts';
import {
  annotationLines, NONE, pairs, pairsText, UNSET, writeLabels, writeName,
} from './format-values.ts';
import type { TabWriter } from './tab-writer.ts';

export const service: Describer<v1.Service> = {
  *write(sheet, object, { client }) {
    const { spec, status } = object;
    writeName(sheet, object);
    writeLabels(sheet, object);
    sheet.field('Selector', pairsText(spec.selector));
    sheet.field('Type', spec.type ?? '');
    writeAddresses(sheet, spec);
    const { ingress = [] } = status?.loadBalancer ?? {};
    if (ingress.length > 0) {
      sheet.field('LoadBalancer Ingress', ingress.map(
        ({ ip, ipMode, hostname }) =>
          (ip ? `${ip}${ipMode ? ` (${ipMode})` : ''}` : hostname),
      ).join(', '));
    }
    const slices = yield* slicesOf(client, object.metadata);
    for (const port of spec.ports ?? []) writePort(sheet, port, slices);
    const fields = [
      ['Session Affinity', spec.sessionAffinity ?? ''],
      ['External Traffic Policy', spec.externalTrafficPolicy],
      ['Internal Traffic Policy', spec.internalTrafficPolicy],
      ['HealthCheck NodePort', spec.healthCheckNodePort],
      ['LoadBalancer Source Ranges', spec.loadBalancerSourceRanges?.join(',')],
      ['Traffic Distribution', spec.trafficDistribution],
    ] as const;
    for (const [name, value] of fields) {
      if (value || name === 'Session Affinity') sheet.field(name, value);
    }
  },
};

function writeAddresses(sheet: TabWriter, spec: v1.ServiceSpec): void {
  if (spec.ipFamilyPolicy !== undefined) {
    sheet.field('IP Family Policy', spec.ipFamilyPolicy);
  }
  sheet.field('IP Families', spec.ipFamilies?.join(',') || NONE);
  sheet.field('IP', spec.clusterIP ?? '');
  sheet.field('IPs', spec.clusterIPs?.join(',') || NONE);
  const { externalIPs = [], loadBalancerIP, externalName } = spec;
  if (externalIPs.length > 0) {
    sheet.field('External IPs', externalIPs.join(','));
  }
  if (loadBalancerIP) sheet.field('Desired LoadBalancer IP', loadBalancerIP);
  if (externalName) sheet.field('External Name', externalName);
}

function writePort(
  sheet: TabWriter,
  { name = '', port, protocol, targetPort, appProtocol, nodePort }:
    v1.ServicePort,
  slices: readonly discoveryv1.EndpointSlice[],
): void {
  sheet.line(0, 'Port:', name || UNSET, `${port}/${protocol}`);
  sheet.field('TargetPort', `${targetPort ?? 0}/${protocol}`);
  if (appProtocol !== undefined) sheet.field('AppProtocol', appProtocol);
  if (nodePort) {
    sheet.line(0, 'NodePort:', name || UNSET, `${nodePort}/${protocol}`);
  }
  sheet.field('Endpoints', endpointsText(slices, name));
}

function* slicesOf(
  client: Client,
  { namespace = '', name }: v1.Service['metadata'],
): Process<readonly discoveryv1.EndpointSlice[]> {
  const { items } = yield* client.resource(endpointslices).list({
    namespace, labelSelector: `${SERVICE_NAME}=${name}`,
  });
  return items;
}

/** Lists up to three ready endpoints, followed by a count of the rest. */
function endpointsText(
  slices: readonly discoveryv1.EndpointSlice[],
  portName: string,
): string {
  if (slices.length === 0) return NONE;
  const found = slices.flatMap(({ ports = [], endpoints = [] }) => {
    const ready = endpoints.filter(isEndpointReady)
      .map(({ addresses }) => addresses[0] ?? '');
    if (ports.length === 0) return ready;
    return ports.filter(({ name = '' }) => name === portName).flatMap(
      ({ port }) => ready.map((address) =>
        `${address.includes(':') ? `[${address}]` : address}:${port}`));
  });
  const shown = found.slice(0, 3).join(',');
  const more = found.length - 3;
  return more > 0 ? `${shown} + ${more} more...` : shown;
}

export const endpoints: Describer<v1.Endpoints> = {
  write(sheet, object) {
    writeName(sheet, object);
    writeLabels(sheet, object);
    sheet.line(0, 'Subsets:');
    for (const subset of object.subsets ?? []) {
      const list = (of: readonly v1.EndpointAddress[] = []): string =>
        of.map(({ ip }) => ip).join(',') || NONE;
      sheet.field('Addresses', list(subset.addresses), 1);
      sheet.field('NotReadyAddresses', list(subset.notReadyAddresses), 1);
      const { ports = [] } = subset;
      if (ports.length > 0) {
        sheet.line(1, 'Ports:');
        sheet.table(2, ['Name', 'Port', 'Protocol'], ports.map((port) =>
          [port.name || UNSET, port.port, port.protocol ?? '']));
      }
      sheet.line(0, '');
    }
  },
};

export const endpointSlice: Describer<discoveryv1.EndpointSlice> = {
  write(sheet, object) {
    const { ports = [], endpoints: ends = [] } = object;
    writeName(sheet, object);
    writeLabels(sheet, object);
    sheet.field('AddressType', object.addressType);
    if (ports.length === 0) sheet.line(0, `Ports: ${UNSET}`);
    else {
      sheet.line(0, 'Ports:');
      sheet.table(1, ['Name', 'Port', 'Protocol'], ports.map((port) =>
        [port.name || UNSET, port.port ?? UNSET, port.protocol ?? '']));
    }
    sheet.line(0, ends.length === 0 ? `Endpoints: ${NONE}` : 'Endpoints:');
    for (const end of ends) {
      sheet.field('- Addresses', end.addresses.join(', ') || NONE, 1);
      sheet.line(2, 'Conditions:');
      sheet.field('Ready', end.conditions.ready ?? UNSET, 3);
      sheet.field('Hostname', end.hostname ?? UNSET, 2);
      const { targetRef: target } = end;
      if (target !== undefined) {
        sheet.field('TargetRef', `${target.kind}/${target.name}`, 2);
      }
      sheet.field('NodeName', end.nodeName ?? UNSET, 2);
      sheet.field('Zone', end.zone ?? UNSET, 2);
    }
  },
};

export const ingress: Describer<networkingv1.Ingress> = {
  *write(sheet, object, { client }) {
    const { metadata, spec, status } = object;
    const { namespace = '' } = metadata;
    const backend = (given: networkingv1.IngressBackend): Process<string> =>
      backendText(client, namespace, given);
    sheet.field('Name', metadata.name);
    sheet.list('Labels', pairs(metadata.labels));
    sheet.field('Namespace', namespace);
    const addresses = (status?.loadBalancer?.ingress ?? []).map(
      ({ ip, hostname }) => ip || hostname || '').filter((text) => text !== '');
    sheet.field('Address', [...new Set(addresses)].sort().join(','));
    sheet.field('Ingress Class', spec.ingressClassName ?? NONE);
    const byDefault = spec.defaultBackend === undefined
      ? '<default>' : yield* backend(spec.defaultBackend);
    sheet.field('Default backend', byDefault);
    const { tls = [], rules = [] } = spec;
    if (tls.length > 0) sheet.line(0, 'TLS:');
    for (const { secretName, hosts = [] } of tls) {
      const what = secretName ? `${secretName} terminates` : 'SNI routes';
      sheet.line(1, `${what} ${hosts.join(',')}`);
    }
    sheet.line(0, 'Rules:');
    sheet.table(1, ['Host', 'Path', 'Backends'], []);
    const served = rules.filter(({ http }) => http !== undefined);
    if (served.length === 0) sheet.line(1, '*', '*', byDefault);
    for (const { host, http } of served) {
      sheet.line(1, host || '*', '');
      for (const { path = '', backend: behind } of http!.paths) {
        sheet.line(2, '', `${path} `, yield* backend(behind));
      }
    }
    sheet.list('Annotations', annotationLines(metadata.annotations));
  },
};

/** Formats an Ingress backend, such as 'web:80 (10.244.1.2:8080)'. */
function* backendText(
  client: Client,
  namespace: string,
  { service: behind, resource }: networkingv1.IngressBackend,
): Process<string> {
  if (behind === undefined) {
    const { apiGroup = NONE, kind = '', name = '' } = resource ?? {};
    return `APIGroup: ${apiGroup}, Kind: ${kind}, Name: ${name}`;
  }
  const { name, port: { name: portName = '', number } = {} } = behind;
  const text = `${name}:${number ?? portName}`;
  try {
    const slices = yield* slicesOf(client, { namespace, name } as never);
    const { spec } = yield* client.resource(services)
      .get(`${namespace}/${name}`);
    const port = spec.ports?.find((each) => (number === undefined
      ? each.name === portName : each.port === number));
    return `${text} (${endpointsText(slices, port?.name ?? '')})`;
  } catch (error) {
    if (!isApiError(error)) throw error;
    return `${text} (<error: ${error.message}>)`;
  }
}

export const ingressClass: Describer<networkingv1.IngressClass> = {
  write(sheet, object) {
    const { controller = '', parameters } = object.spec;
    sheet.field('Name', object.metadata.name);
    writeLabels(sheet, object);
    sheet.field('Controller', controller);
    if (parameters === undefined) return;
    sheet.line(0, 'Parameters:');
    const { apiGroup, kind, name } = parameters;
    if (apiGroup !== undefined) sheet.field('APIGroup', apiGroup, 1);
    sheet.field('Kind', kind, 1);
    sheet.field('Name', name, 1);
  },
};
