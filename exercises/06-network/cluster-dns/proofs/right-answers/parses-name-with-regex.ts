// Parses the name with one regular expression, and has a branch for each form
// of name.

import type { discoveryv1, v1 } from '#engine';
import type { Answer, DnsRecord, Question } from '../../contract.ts';

type Slice = discoveryv1.EndpointSlice;

const FORM = new RegExp('^(?:_([^.]+)\\._([^.]+)\\.|([^.]+)\\.)?'
  + '(([^.]+)\\.([^.]+)\\.svc\\.cluster\\.local)$');

export function answer(
  question: Question,
  services: readonly v1.Service[],
  slices: readonly Slice[],
): Answer {
  const [, portName, protocol, host, whole = '', name, namespace] =
    FORM.exec(question.name.toLowerCase()) ?? [];
  const spec = services.findLast(({ metadata }) =>
    metadata.namespace === namespace && metadata.name === name)?.spec;
  if (spec === undefined) return 'NXDOMAIN';
  if (spec.type === 'ExternalName') {
    return portName ?? host ? 'NXDOMAIN'
      : [{ type: 'CNAME', target: spec.externalName! }];
  }
  const found = new Map<string, DnsRecord>();
  const offer = (address: string, target: string, ports: Slice['ports']) => {
    const port = ports?.find((each) => each.name === portName
      && each.protocol === protocol?.toUpperCase())?.port;
    if (portName === undefined) found.set(address, { type: 'A', address });
    else if (port !== undefined) {
      found.set(`${target}:${port}`, { type: 'SRV', port, target });
    }
  };
  if (spec.clusterIP !== 'None' && host === undefined) {
    offer(spec.clusterIP!, whole, spec.ports);
  } else {
    for (const { metadata, addressType, endpoints, ports } of slices) {
      const isOwn = metadata.namespace === namespace && addressType === 'IPv4'
        && metadata.labels?.['kubernetes.io/service-name'] === name;
      for (const each of isOwn ? endpoints ?? [] : []) {
        const address = each.addresses[0]!;
        const label = each.hostname ?? address.replace(/\./g, '-');
        if (each.conditions.ready === false) continue;
        if ((host ?? label) !== label) continue;
        offer(address, `${label}.${whole}`, ports);
      }
    }
  }
  return found.size === 0 ? 'NXDOMAIN'
    : [...found.values()].filter(({ type }) => type === question.type);
}
