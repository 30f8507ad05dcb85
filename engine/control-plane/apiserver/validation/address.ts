// Validates IP addresses, CIDR ranges and endpoint ports.
// Upstream: pkg/apis/core/validation and pkg/apis/discovery/validation. In this
// simulator, IPv6 addresses get only a rough syntax check.

import type { EndpointPort } from '../../../machinery/api/discoveryv1.ts';
import { addressRange, isAddress, placeOf }
  from '../../../machinery/packets/address-range.ts';
import { portNumber, struct } from './checks.ts';
import { checkProtocol } from './container.ts';
import type { Place } from './place.ts';

const NO_IP = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';
const NO_RANGE
  = 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)';
const NO_ZEROS = 'must not have leading 0s';
const LEADING_ZERO = /(^|[./])0\d/;
const IPV6 = /^[0-9a-f]{0,4}(:[0-9a-f]{0,4}){2,7}$/i;

export function checkAddress(text: string, at: Place): void {
  if (IPV6.test(text)) return;
  if (!isAddress(text)) at.invalid(text, NO_IP);
  else if (LEADING_ZERO.test(text)) at.invalid(text, NO_ZEROS);
}

/** Validates a CIDR such as '10.0.0.0/8'. Returns false if it cannot be
 *  parsed. */
export function checkRange(text: string, at: Place): boolean {
  const [, address = '', bits] = /^(.*)\/(\d+)$/.exec(text) ?? [];
  const isRange = IPV6.test(address) ? Number(bits) <= 128
    : isAddress(address) && Number(bits) <= 32;
  if (!isRange) at.invalid(text, NO_RANGE);
  else if (LEADING_ZERO.test(text.replace(/^.*:[^/]*/, ''))) {
    at.invalid(text, `${NO_ZEROS} in IP or prefix length`);
  } else if (placeOf(addressRange(text), address)) {
    at.invalid(text, 'must not have bits set beyond the prefix length');
  }
  return isRange;
}

export const checkPortNumber = struct<EndpointPort>({
  port: portNumber,
  protocol: checkProtocol,
});
