// Expands matchLabelKeys and mismatchLabelKeys in a new Pod's affinity terms.
// For each listed label, matchLabelKeys selects Pods that have the same value
// as the new Pod, and mismatchLabelKeys selects Pods that do not.
// Upstream: applyMatchLabelKeysAndMismatchLabelKeys of
// pkg/registry/core/pod/strategy.go.

import type * as v1 from '../../../machinery/api/v1.ts';

type Labels = Readonly<Record<string, string>>;

/** Adds the Pod's matchLabelKeys and mismatchLabelKeys to its affinity
 *  selectors as matchExpressions. Returns the same Pod if it has no Pod
 *  affinity or anti-affinity. */
export function withLabelKeys(pod: v1.Pod): v1.Pod {
  const { affinity } = pod.spec;
  if (affinity === undefined) return pod;
  const { podAffinity, podAntiAffinity } = affinity;
  if (podAffinity === undefined && podAntiAffinity === undefined) return pod;
  const { labels = {} } = pod.metadata;
  return { ...pod, spec: { ...pod.spec, affinity: {
    ...affinity,
    ...podAffinity && { podAffinity: expanded(podAffinity, labels) },
    ...podAntiAffinity && {
      podAntiAffinity: expanded(podAntiAffinity, labels),
    },
  } } };
}

function expanded(affinity: v1.PodAffinity, labels: Labels): v1.PodAffinity {
  const {
    requiredDuringSchedulingIgnoredDuringExecution: required,
    preferredDuringSchedulingIgnoredDuringExecution: preferred,
  } = affinity;
  return {
    ...affinity,
    ...required && { requiredDuringSchedulingIgnoredDuringExecution:
      required.map((term) => termFor(term, labels)) },
    ...preferred && { preferredDuringSchedulingIgnoredDuringExecution:
      preferred.map((wish) => ({
        ...wish, podAffinityTerm: termFor(wish.podAffinityTerm, labels),
      })) },
  };
}

function termFor(term: v1.PodAffinityTerm, labels: Labels): v1.PodAffinityTerm {
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = term;
  const demands = [
    ...demandsOn(matchLabelKeys, 'In', labels),
    ...demandsOn(mismatchLabelKeys, 'NotIn', labels),
  ];
  // A term without a selector matches no Pods, so leave it unchanged.
  if (labelSelector === undefined || demands.length === 0) return term;
  const { matchExpressions = [] } = labelSelector;
  return { ...term, labelSelector: {
    ...labelSelector, matchExpressions: [...matchExpressions, ...demands],
  } };
}

function demandsOn(
  keys: readonly string[],
  operator: 'In' | 'NotIn',
  labels: Labels,
): readonly v1.LabelSelectorRequirement[] {
  return keys.flatMap((key) => (labels[key] === undefined ? []
    : [{ key, operator, values: [labels[key]] }]));
}
