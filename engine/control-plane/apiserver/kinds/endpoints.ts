// The Endpoints kind: the addresses behind a Service, in the API that predates
// EndpointSlice.
// Upstream: pkg/registry/core/endpoint, ValidateEndpoints and printEndpoints.

import { endpoints as resource } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { age, columns, few, NONE } from '../printing/index.ts';
import { checkAddress, checkPortNumber } from '../validation/address.ts';
import { each, given, isSet, struct } from '../validation/checks.ts';
import { defineKind } from './kind.ts';

const checkAddresses = each(struct<v1.EndpointAddress>({
  ip: given(checkAddress),
}));

const checkSubset = struct<v1.EndpointSubset>({
  addresses: checkAddresses,
  notReadyAddresses: checkAddresses,
  ports: (ports, at) => at.each(ports, (port, place) => {
    if (!isSet(port.name) && ports!.length > 1) place.at('name').required();
    checkPortNumber(port, place);
  }),
});

const checkEndpoints = struct<v1.Endpoints>({
  subsets: each((subset, at) => {
    const { addresses = [], notReadyAddresses = [] } = subset;
    if (addresses.length + notReadyAddresses.length === 0) {
      at.required('must specify `addresses` or `notReadyAddresses`');
    }
    checkSubset(subset, at);
  }),
});

export const endpoints = defineKind<v1.Endpoints>({
  resource,
  prefix: '/registry/services/endpoints/',
  structs: `
Endpoints: metadata !ObjectMeta, subsets []EndpointSubset
EndpointSubset: addresses []EndpointAddress,
  notReadyAddresses []EndpointAddress, ports []EndpointPort
EndpointAddress: ip !string, hostname string, nodeName *string,
  targetRef *ObjectReference
EndpointPort: name string, port !int32, protocol Protocol, appProtocol *string
`,
  defaulting: { fields: { EndpointPort: { protocol: 'TCP' } } },
  validation: { isMetaRepeated: true, body: checkEndpoints },
  printer: {
    columns: columns('Name', 'Endpoints', 'Age'),
    cells: ({ metadata, subsets = [] }, now) => [
      metadata.name,
      few(subsets.flatMap(addressesOf)) || NONE,
      age(metadata.creationTimestamp, now),
    ],
  },
  deprecation: 'v1 Endpoints is deprecated in v1.33+; use '
    + 'discovery.k8s.io/v1 EndpointSlice',
});

function addressesOf(
  { addresses = [], ports = [] }: v1.EndpointSubset,
): readonly string[] {
  if (ports.length === 0) return addresses.map(({ ip }) => ip);
  return ports.flatMap(({ port }) =>
    addresses.map(({ ip }) => `${ip}:${port}`));
}
