// Validates a Pod's dnsConfig.
// Upstream: pkg/apis/core/validation validatePodDNSConfig. The limits and
// messages match upstream's.

import { dnsSubdomain } from '../../../machinery/api/names.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { withoutDot } from '../../../machinery/dns/message.ts';
import { NAMESERVERS_MAX, SEARCH_CHARS_MAX, SEARCHES_MAX }
  from '../../../machinery/dns/resolv-conf.ts';
import { checkAddress } from './address.ts';
import type { Place } from './place.ts';

const WHEN = 'when `dnsPolicy` is None';
const SEARCH_LABEL = /^_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?$/;

/** Validates dnsConfig against dnsPolicy. `at` is the field path of
 *  dnsConfig. */
export function checkDnsConfig(
  { dnsPolicy, dnsConfig }: v1.PodSpec,
  at: Place,
): void {
  if (dnsConfig === undefined) {
    if (dnsPolicy === 'None') at.required(`must provide \`dnsConfig\` ${WHEN}`);
    return;
  }
  const { nameservers = [], searches = [], options } = dnsConfig;
  if (dnsPolicy === 'None' && nameservers.length === 0) {
    at.at('nameservers')
      .required(`must provide at least one DNS nameserver ${WHEN}`);
    return;
  }
  if (nameservers.length > NAMESERVERS_MAX) {
    at.at('nameservers').invalid(nameservers,
      `must not have more than ${NAMESERVERS_MAX} nameservers`);
  }
  at.at('nameservers').each(nameservers, checkAddress);
  checkSearches(searches, at.at('searches'));
  at.at('options').each(options, ({ name }, place) => {
    if (!name) place.required('must not be empty');
  });
}

function checkSearches(searches: readonly string[], at: Place): void {
  if (searches.length > SEARCHES_MAX) {
    at.invalid(searches,
      `must not have more than ${SEARCHES_MAX} search paths`);
  }
  if (searches.join(' ').length > SEARCH_CHARS_MAX) {
    at.invalid(searches, `must not have more than ${
      SEARCH_CHARS_MAX} characters (including spaces) in the search list`);
  }
  at.each(searches, (search, place) => {
    // Search domains may have underscores, unlike the names of objects.
    if (search === '.') return;
    const name = withoutDot(search);
    const isFormed = name.split('.').every((label) => SEARCH_LABEL.test(label));
    // Upstream's error message shows the example and pattern for an ordinary
    // name, even though underscores are allowed here.
    place.name(name, () => dnsSubdomain(isFormed ? name.replaceAll('_', 'x')
      : name).map((text) => text.replace("'-' or", "'_', '-' or")));
  });
}
