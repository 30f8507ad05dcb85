// Resolves the host names that external users request to Ingress addresses.
// Upstream: the DNS records that an administrator or external-dns creates for
// Ingress hosts, plus a wildcard record for all other names. Unlike real DNS,
// nothing is cached.

import { withoutDot } from '../../machinery/dns/message.ts';
import type { Ingress } from '../../machinery/api/ingress.ts';
import { coversHost } from '../../machinery/contract/ingress-names.ts';
import type { StoredState } from '../../machinery/contract/stored-state.ts';

/** Returns the address of an Ingress that has a rule for the name or, if none
 *  does, the address of any Ingress. */
export function ingressAddress(
  state: StoredState,
  name: string,
): { readonly address: string } | 'no address' | 'no controller' | 'no class' {
  const all = state.list('ingresses.networking.k8s.io') as readonly Ingress[];
  const host = withoutDot(name.toLowerCase());
  const own = all.filter(({ spec }) =>
    spec.rules?.some((rule) => coversHost(rule.host ?? '', host)));
  const [address] = (own.length > 0 ? own : all)
    .flatMap(({ status }) => status.loadBalancer?.ingress ?? [])
    .flatMap(({ ip, hostname }) => ip ?? hostname ?? []);
  if (address !== undefined) return { address };
  const classes = state.list('ingressclasses.networking.k8s.io')
    .map(({ metadata }) => metadata.name);
  const isAstray = classes.length > 0 && own.some(({ spec }) =>
    spec.ingressClassName && !classes.includes(spec.ingressClassName));
  if (isAstray) return 'no class';
  return all.length > 0 ? 'no controller' : 'no address';
}
