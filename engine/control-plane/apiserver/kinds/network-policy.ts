// The NetworkPolicy kind: restricts traffic to and from Pods. The API server
// only stores policies. The network plugin's agent on each node enforces them.
// Upstream: pkg/registry/networking/networkpolicy,
// pkg/apis/networking/{v1,validation} and printNetworkPolicy. The behavior
// matches upstream's for the fields that are simulated.

import type {
  IPBlock, NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort,
  NetworkPolicySpec,
} from '../../../machinery/api/networkingv1.ts';
import { networkpolicies } from '../../../machinery/api/resource.ts';
import { selectorText } from '../../../machinery/api/selectors.ts';
import { isInRange } from '../../../machinery/packets/address-range.ts';
import { age, columns } from '../printing/index.ts';
import { checkRange } from '../validation/address.ts';
import { each, oneOf, portNumber } from '../validation/checks.ts';
import { checkSelector } from '../validation/meta.ts';
import { portName } from '../validation/names.ts';
import type { Place } from '../validation/place.ts';
import { defineKind } from './kind.ts';
import { countSpec, firstGeneration } from './update-strategy.ts';

export const networkPolicy = defineKind<NetworkPolicy>({
  resource: networkpolicies,
  structs: `
NetworkPolicy: metadata !ObjectMeta, spec !NetworkPolicySpec
NetworkPolicySpec: podSelector !LabelSelector,
  ingress []NetworkPolicyIngressRule, egress []NetworkPolicyEgressRule,
  policyTypes []PolicyType
NetworkPolicyIngressRule: ports []NetworkPolicyPort, from []NetworkPolicyPeer
NetworkPolicyEgressRule: ports []NetworkPolicyPort, to []NetworkPolicyPeer
NetworkPolicyPort: protocol *Protocol, port *intOrString, endPort *int32
NetworkPolicyPeer: podSelector *LabelSelector, namespaceSelector *LabelSelector,
  ipBlock *IPBlock
IPBlock: cidr !string, except []string
`,
  defaulting: {
    fields: {
      NetworkPolicySpec: ({ egress = [] }: NetworkPolicySpec) => ({
        policyTypes: egress.length > 0 ? ['Ingress', 'Egress'] : ['Ingress'],
      }),
      NetworkPolicyPort: { protocol: 'TCP' },
    },
  },
  validation: { body: checkPolicy },
  printer: {
    columns: columns('Name', 'Pod-Selector', 'Age'),
    cells: ({ metadata, spec }, now) => [
      metadata.name,
      selectorText(spec.podSelector ?? {}),
      age(metadata.creationTimestamp, now),
    ],
  },
  prepareForCreate: firstGeneration,
  prepareForUpdate: countSpec,
});

function checkPolicy({ spec }: NetworkPolicy, root: Place): void {
  const at = root.at('spec');
  checkSelector(spec.podSelector, at.at('podSelector'));
  at.at('ingress').each(spec.ingress, ({ ports, from }, place) => {
    checkPorts(ports, place.at('ports'));
    place.at('from').each(from, checkPeer);
  });
  at.at('egress').each(spec.egress, ({ ports, to }, place) => {
    checkPorts(ports, place.at('ports'));
    place.at('to').each(to, checkPeer);
  });
  at.at('policyTypes').each(spec.policyTypes, (type, place) =>
    place.oneOf(type, ['Egress', 'Ingress']));
}

const checkPorts = each<NetworkPolicyPort>((given, at) => {
  const { protocol, port, endPort } = given;
  oneOf('SCTP', 'TCP', 'UDP')(protocol, at.at('protocol'));
  const end = at.at('endPort');
  if (typeof port === 'number') {
    portNumber(port, at.at('port'));
    if (endPort !== undefined && endPort < port) {
      end.invalid(port, 'must be greater than or equal to `port`');
    }
    portNumber(endPort, end);
    return;
  }
  if (endPort !== undefined) {
    end.invalid(endPort, `may not be specified when \`port\` is ${
      port === undefined ? 'not specified' : 'non-numeric'}`);
  }
  if (port !== undefined) at.at('port').name(port, portName);
});

function checkBlock({ cidr, except }: IPBlock, at: Place): void {
  if (!cidr) return at.at('cidr').required();
  if (!checkRange(cidr, at.at('cidr'))) return;
  const bitsOf = (range: string): number => Number(range.split('/')[1]);
  at.at('except').each(except, (range, place) => {
    if (!checkRange(range, place)) return;
    const isWithin = cidr.includes(':') ? range.includes(':')
      : isInRange(cidr, range.split('/')[0]!);
    if (isWithin && bitsOf(range) > bitsOf(cidr)) return;
    place.invalid(range, 'must be a strict subset of `cidr`');
  });
}

function checkPeer(
  { podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer,
  at: Place,
): void {
  checkSelector(podSelector, at.at('podSelector'));
  checkSelector(namespaceSelector, at.at('namespaceSelector'));
  if (ipBlock !== undefined) checkBlock(ipBlock, at.at('ipBlock'));
  const isSelected = podSelector !== undefined
    || namespaceSelector !== undefined;
  if (ipBlock !== undefined && isSelected) {
    at.forbidden('may not specify both ipBlock and another peer');
  } else if (ipBlock === undefined && !isSelected) {
    at.required('must specify a peer');
  }
}
