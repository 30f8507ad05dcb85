// The EndpointSlice kind: the addresses behind a Service.
// Upstream: pkg/registry/discovery/endpointslice, pkg/apis/discovery/validation
// and printEndpointSlice.

import type { Endpoint, EndpointSlice }
  from '../../../machinery/api/discoveryv1.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { dnsSubdomain } from '../../../machinery/api/names.ts';
import { endpointslices } from '../../../machinery/api/resource.ts';
import { age, columns, few } from '../printing/index.ts';
import { checkAddress, checkPortNumber } from '../validation/address.ts';
import { given, immutable, named, oneOf } from '../validation/checks.ts';
import type { Place } from '../validation/place.ts';
import { defineKind } from './kind.ts';
import { count, firstGeneration } from './update-strategy.ts';

const ENDPOINTS_MAX = 1000;
const UNSET = '<unset>';

export const endpointSlice = defineKind<EndpointSlice>({
  resource: endpointslices,
  structs: `
EndpointSlice: metadata !ObjectMeta, addressType !AddressType,
  endpoints ![]Endpoint, ports ![]SliceEndpointPort
Endpoint: addresses ![]string, conditions !EndpointConditions,
  hostname *string, targetRef *ObjectReference, deprecatedTopology {}string,
  nodeName *string, zone *string, hints *EndpointHints
EndpointConditions: ready *bool, serving *bool, terminating *bool
EndpointHints: forZones []ForZone, forNodes []ForNode
ForZone: name !string
ForNode: name !string
SliceEndpointPort: name *string, protocol *Protocol, port *int32,
  appProtocol *string
`,
  defaulting: {
    fields: { SliceEndpointPort: { name: '', protocol: 'TCP' } },
  },
  validation: { body: checkSlice, update: checkTypeKept },
  printer: {
    columns: columns('Name', 'AddressType', 'Ports', 'Endpoints', 'Age'),
    // `ports` and `endpoints` are null if the client omitted them.
    cells: ({ metadata, addressType, ports, endpoints }, now) => [
      metadata.name,
      addressType,
      few((ports ?? []).map(({ name, port }) =>
        String(port ?? (name || '*')))) || UNSET,
      few((endpoints ?? []).flatMap(({ addresses }) => addresses)) || UNSET,
      age(metadata.creationTimestamp, now),
    ],
  },
  prepareForCreate: firstGeneration,
  prepareForUpdate: (object, old) => count(object, old,
    !isEqual({ ...object, metadata: 0 }, { ...old, metadata: 0 })
    || !isEqual(object.metadata.labels, old.metadata.labels)),
});

const checkAddressType = oneOf('FQDN', 'IPv4', 'IPv6');

function checkSlice(slice: EndpointSlice, at: Place): void {
  const { addressType, endpoints = [], ports } = slice;
  checkAddressType(addressType, at.at('addressType'));
  const place = at.at('endpoints');
  if (endpoints.length > ENDPOINTS_MAX) {
    place.tooMany(endpoints.length, ENDPOINTS_MAX);
    return;
  }
  place.each(endpoints, (endpoint, field) => {
    checkEndpoint(endpoint, field, addressType);
  });
  at.at('ports').each(ports, (port, field) => {
    if (port.port !== undefined) checkPortNumber(port, field);
  });
}

function checkEndpoint(
  { addresses = [], nodeName }: Endpoint,
  at: Place,
  type: string,
): void {
  const place = at.at('addresses');
  if (addresses.length === 0) place.required('must contain at least 1 address');
  if (type !== 'FQDN') place.each(addresses, checkAddress);
  given(named(dnsSubdomain))(nodeName, at.at('nodeName'));
}

function checkTypeKept(
  object: EndpointSlice,
  old: EndpointSlice,
  at: Place,
): void {
  immutable(object.addressType, old.addressType, at.at('addressType'));
}
