// Formats label selectors as Go prints them, because some Events and conditions
// use that format.
// Upstream: the generated String of metav1.LabelSelector.

import type { LabelSelector } from '../../machinery/api/meta.ts';

/** Writes a selector as Go prints it. */
export function goSelector(selector: LabelSelector | undefined): string {
  const { matchLabels = {}, matchExpressions = [] } = selector ?? {};
  const labels = Object.keys(matchLabels).sort()
    .map((name) => `${name}: ${matchLabels[name]},`);
  const requirements = matchExpressions.map(({ key, operator, values = [] }) =>
    `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${
      values.join(' ')}],},`);
  return `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},`
    + `MatchExpressions:[]LabelSelectorRequirement{${requirements.join('')}},}`;
}
