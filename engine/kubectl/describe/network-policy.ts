// `kubectl describe` output for NetworkPolicies.
// Upstream: pkg/describe describeNetworkPolicy. The output matches kubectl's.

import type * as networkingv1 from '../../machinery/api/networkingv1.ts';
import { selectorText } from '../../machinery/api/selectors.ts';
import type { Describer } from './describer.ts';
import { NONE, writeLabels, writeName } from './format-values.ts';
import type { TabWriter } from './tab-writer.ts';

interface Direction {
  readonly type: 'Ingress' | 'Egress';
  readonly side: 'From' | 'To';
  readonly end: 'source' | 'destination';
}

interface Rule {
  readonly ports?: readonly networkingv1.NetworkPolicyPort[];
  readonly peers?: readonly networkingv1.NetworkPolicyPeer[] | undefined;
}

export const networkPolicy: Describer<networkingv1.NetworkPolicy> = {
  hasNoEvents: true,
  write(sheet, object) {
    const { metadata, spec } = object;
    const { podSelector, policyTypes = [], ingress = [], egress = [] } = spec;
    writeName(sheet, object);
    const created = metadata.creationTimestamp.replace(
      /^(.*)T(.*)Z$/, '$1 $2 +0000 UTC');
    sheet.field('Created on', created);
    writeLabels(sheet, object);
    sheet.line(0, 'Spec:');
    const chosen = selectorText(podSelector);
    sheet.line(1, `PodSelector: ${chosen === NONE
      ? `    ${NONE} (Allowing the specific traffic to all pods in this `
        + 'namespace)' : `    ${chosen}`}`);
    writeRules(sheet, spec, { type: 'Ingress', side: 'From', end: 'source' },
      ingress.map(({ ports = [], from }) => ({ ports, peers: from })));
    writeRules(sheet, spec, { type: 'Egress', side: 'To', end: 'destination' },
      egress.map(({ ports = [], to }) => ({ ports, peers: to })));
    sheet.line(1, `Policy Types: ${policyTypes.join(', ') || NONE}`);
  },
};

function writeRules(
  sheet: TabWriter,
  { policyTypes = [] }: networkingv1.NetworkPolicySpec,
  { type, side, end }: Direction,
  rules: readonly Rule[],
): void {
  const what = type.toLowerCase();
  if (!policyTypes.includes(type)) {
    return sheet.line(1, `Not affecting ${what} traffic`);
  }
  sheet.line(1, `Allowing ${what} traffic:`);
  if (rules.length === 0) {
    return sheet.line(2,
      `${NONE} (Selected pods are isolated for ${what} connectivity)`);
  }
  for (const [i, { ports = [], peers = [] }] of rules.entries()) {
    if (i > 0) sheet.line(2, '----------');
    if (ports.length === 0) {
      sheet.line(2, 'To Port: <any> (traffic allowed to all ports)');
    }
    for (const { port, protocol = 'TCP', endPort } of ports) {
      sheet.line(2, endPort === undefined ? `To Port: ${port}/${protocol}`
        : `To Port Range: ${port}-${endPort}/${protocol}`);
    }
    if (peers.length === 0) {
      sheet.line(2, `${side}: <any> (traffic not restricted by ${end})`);
    }
    for (const peer of peers) {
      sheet.line(2, `${side}:`);
      writePeer(sheet, peer);
    }
  }
}

function writePeer(
  sheet: TabWriter,
  { namespaceSelector, podSelector, ipBlock }: networkingv1.NetworkPolicyPeer,
): void {
  if (namespaceSelector !== undefined) {
    sheet.line(3, `NamespaceSelector: ${selectorText(namespaceSelector)}`);
  }
  if (podSelector !== undefined) {
    sheet.line(3, `PodSelector: ${selectorText(podSelector)}`);
  }
  if (ipBlock === undefined) return;
  sheet.line(3, 'IPBlock:');
  sheet.line(4, `CIDR: ${ipBlock.cidr}`);
  sheet.line(4, `Except: ${(ipBlock.except ?? []).join(', ')}`);
}
