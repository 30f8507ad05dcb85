// Validates the fields that control how a Service is reached: external IPs,
// traffic policies and load balancer settings.
// Upstream: validateService and ValidateLoadBalancerStatus of
// pkg/apis/core/validation. The messages match upstream's.

import { isExternallyAccessible, needsHealthCheck }
  from '../../../machinery/api/service-types.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { isInRange } from '../../../machinery/packets/address-range.ts';
import { checkAddress, checkRange } from './address.ts';
import { given, oneOf } from './checks.ts';
import type { Place } from './place.ts';

const ONLY_BALANCED = "may only be used when `type` is 'LoadBalancer'";

/** The ranges that may not contain an external IP, each with its error
 *  message. */
const SPECIAL = [
  ['0.0.0.0/32', 'may not be unspecified (0.0.0.0)'],
  ['127.0.0.0/8', 'may not be in the loopback range (127.0.0.0/8, ::1/128)'],
  ['169.254.0.0/16',
    'may not be in the link-local range (169.254.0.0/16, fe80::/10)'],
  ['224.0.0.0/24', 'may not be in the link-local multicast range '
    + '(224.0.0.0/24, ff02::/10)'],
] as const;

const checkPolicy = given(oneOf('Cluster', 'Local'));
const checkDistribution =
  given(oneOf('PreferClose', 'PreferSameZone', 'PreferSameNode'));
const checkIPMode = given(oneOf('Proxy', 'VIP'));

export function checkAccess(spec: v1.ServiceSpec, at: Place): void {
  at.at('externalIPs').each(spec.externalIPs, (address, place) => {
    checkAddress(address, place);
    for (const [cidr, objection] of SPECIAL) {
      if (isInRange(cidr, address)) place.invalid(address, objection);
    }
  });
  if (spec.type !== 'LoadBalancer') refuseBalancerFields(spec, at);
  at.at('LoadBalancerSourceRanges').each(spec.loadBalancerSourceRanges,
    (range, place) => checkRange(range.trim(), place));
  const { externalTrafficPolicy: policy, healthCheckNodePort } = spec;
  const place = at.at('externalTrafficPolicy');
  if (isExternallyAccessible(spec)) checkPolicy(policy, place);
  else if (policy) {
    place.invalid(policy, 'may only be set for externally-accessible services');
  }
  if (healthCheckNodePort && !needsHealthCheck(spec)) {
    at.at('healthCheckNodePort').invalid(healthCheckNodePort, 'may only be set '
      + "when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'");
  }
  checkPolicy(spec.internalTrafficPolicy, at.at('internalTrafficPolicy'));
  checkDistribution(spec.trafficDistribution, at.at('trafficDistribution'));
}

/** Rejects changes to the fields that are immutable while a Service has a load
 *  balancer. */
export function checkBalancerKept(
  now: v1.ServiceSpec,
  before: v1.ServiceSpec,
  at: Place,
): void {
  if (needsHealthCheck(now) && needsHealthCheck(before)
    && now.healthCheckNodePort !== before.healthCheckNodePort) {
    at.at('healthCheckNodePort').forbidden('field is immutable');
  }
  if (now.type === 'LoadBalancer' && before.type === now.type
    && now.loadBalancerClass !== before.loadBalancerClass) {
    at.at('loadBalancerClass')
      .invalid(now.loadBalancerClass ?? null, 'may not change once set');
  }
}

function refuseBalancerFields(spec: v1.ServiceSpec, at: Place): void {
  if (spec.loadBalancerSourceRanges?.length) {
    // Upstream capitalizes the field name in this error.
    at.at('LoadBalancerSourceRanges').forbidden(ONLY_BALANCED);
  }
  for (const field of [
    'allocateLoadBalancerNodePorts', 'loadBalancerClass',
  ] as const) {
    if (spec[field] !== undefined) at.at(field).forbidden(ONLY_BALANCED);
  }
}

export function checkServiceStatus(
  { spec, status }: v1.Service,
  _old: v1.Service,
  root: Place,
): void {
  const { ingress = [] } = status.loadBalancer ?? {};
  const at = root.at('status').at('loadBalancer').at('ingress');
  if (spec.type !== 'LoadBalancer' && ingress.length > 0) {
    return at.forbidden("may only be used when `spec.type` is 'LoadBalancer'");
  }
  at.each(ingress, ({ ip, ipMode }, place) => {
    if (ip) checkAddress(ip, place.at('ip'));
    else if (ipMode) {
      return place.at('ipMode')
        .forbidden('may not be specified when `ip` is not set');
    }
    checkIPMode(ipMode, place.at('ipMode'));
  });
}
