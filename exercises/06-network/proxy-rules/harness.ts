// Runs your function inside the built-in kube-proxy. kube-proxy watches
// Services and EndpointSlices, calls your function at most once a second, and
// writes the changes into its node's kernel. It handles node ports, external
// IPs and session affinity itself.
// Real thing: pkg/proxy.

import type { Component, ComponentContext, v1 } from '#engine';
import { compileRules, deepFreeze, kubeProxyBy } from '#kit';
import type { Action, Compile, ServiceRules } from '#kit';
import { suite } from './cases.ts';
import type { Learner } from './contract.ts';
import { addressOf, KEEPS_RULES, tableOf } from './driver.ts';
import type { Arguments, Table } from './driver.ts';

type Protocol = ServiceRules['protocol'];
type Port = Pick<v1.ServicePort, 'protocol'>;

export function harness(learner: Learner): Component {
  return (ctx) => {
    suite.serve(learner, ctx);
    kubeProxyBy(compileBy(learner, ctx))(ctx);
  };
}

/** Adapts the learner's function to kube-proxy. An invalid result leaves the
 *  previous rules in place, as when iptables-restore fails. */
export function compileBy(
  learner: Learner, ctx: Pick<ComponentContext, 'log'>,
): Compile {
  let last: readonly ServiceRules[] = [];
  return (services, slices, node) => {
    const ours = compileRules(services, slices, node);
    const all = { services, slices, on: node.name };
    const tables = new Map<Protocol, Table>();
    for (const protocol of new Set(ours.map((rules) => rules.protocol))) {
      const table = tableOf(learner, deepFreeze(narrowed(all, protocol)));
      if (typeof table === 'string') {
        ctx.log(KEEPS_RULES + table);
        return last;
      }
      tables.set(protocol, table);
    }
    const pods = podsIn(all);
    last = ours.flatMap((rules) => {
      const { protocol, clusterIP: ip, port, isInternalLocal } = rules;
      const to = tables.get(protocol)!.get(addressOf({ ip, port }));
      if (to === undefined) return [];
      const part = isInternalLocal ? 'local' : 'cluster';
      return { ...rules, [part]: withPods(to, pods) };
    });
    return last;
  };
}

/** Removes the ports of other protocols, so that an IP and a port identify one
 *  rule. For example, a DNS server has port 53 for both UDP and TCP. */
function narrowed(
  { services, slices, on }: Arguments, wanted: Protocol,
): Arguments {
  const fits = ({ protocol = 'TCP' }: Port): boolean => protocol === wanted;
  const only = <T extends { readonly ports?: readonly Port[] }>(has: T): T =>
    (has.ports?.every(fits) === false
      ? { ...has, ports: has.ports.filter(fits) } : has);
  return {
    services: services.map((service) => {
      const spec = only(service.spec);
      return spec === service.spec ? service : { ...service, spec };
    }),
    slices: slices.map(only), on,
  };
}

/** Maps endpoint addresses to Pod names, for traces and figures. */
function podsIn(
  { slices }: Arguments,
): ReadonlyMap<string | undefined, string> {
  return new Map(slices.flatMap(({ endpoints }) => endpoints ?? [])
    .flatMap(({ addresses, targetRef }) => (targetRef?.name === undefined ? []
      : [[addresses[0], targetRef.name] as const])));
}

function withPods(to: Action, pods: ReturnType<typeof podsIn>): Action {
  return typeof to === 'string' ? to : to.map((target) => {
    const pod = pods.get(target.ip);
    return pod === undefined ? target : { ...target, pod };
  });
}
