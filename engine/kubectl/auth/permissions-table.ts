// Builds the table for `kubectl auth can-i --list`: one row per resource, and
// one per non-resource URL and verb.
// Upstream: kubectl/pkg/util/rbac/rbac.go. The rows and their order match
// kubectl's.

import type { SubjectRulesReviewStatus }
  from '../../machinery/api/authorizationv1.ts';

interface Row {
  readonly verbs: readonly string[];
  readonly group: string;
  readonly resource: string;
  readonly names: readonly string[];
  readonly paths: readonly string[];
}

/** Returns the table's rows, starting with the header. */
export function rightsTable(
  status: SubjectRulesReviewStatus | undefined,
): readonly (readonly string[])[] {
  const rows = [...ofResources(status), ...ofPaths(status)]
    .map((row) => ({ row, key: sortKey(row) }))
    .sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0));
  return [
    ['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs'],
    ...rows.map(({ row }) => [
      nameOf(row), listed(row.paths), listed(row.names), listed(row.verbs),
    ]),
  ];
}

/** Merges all rules for the same resource and resource name into one row. */
function ofResources(status: SubjectRulesReviewStatus | undefined): Row[] {
  const rows = new Map<string, Row & { readonly verbs: string[] }>();
  for (const rule of status?.resourceRules ?? []) {
    const { verbs, apiGroups = [], resources = [], resourceNames = [] } = rule;
    const names = resourceNames.length === 0 ? [[]]
      : resourceNames.map((name) => [name]);
    for (const group of apiGroups) {
      for (const resource of resources) {
        for (const own of names) {
          const key = JSON.stringify([group, resource, own]);
          const known = rows.get(key)
            ?? { verbs: [], group, resource, names: own, paths: [] };
          rows.set(key, known);
          known.verbs.push(...verbs.filter((verb) =>
            !known.verbs.includes(verb)));
        }
      }
    }
  }
  return [...rows.values()];
}

function ofPaths(status: SubjectRulesReviewStatus | undefined): Row[] {
  return (status?.nonResourceRules ?? []).flatMap(
    ({ verbs, nonResourceURLs = [] }) => nonResourceURLs.flatMap((path) =>
      verbs.map((verb) => ({
        verbs: [verb], group: '', resource: '', names: [], paths: [path],
      }))),
  );
}

/** Formats the rule as Go prints it. Upstream sorts the rows by this string. */
function sortKey({ verbs, group, resource, names, paths }: Row): string {
  return `Verbs:${listed(verbs)},APIGroups:${listed([group])},Resources:${
    listed([resource])},ResourceNames:${listed(names)},NonResourceURLs:${
    listed(paths)},`;
}

function listed(words: readonly string[]): string {
  return `[${words.join(' ')}]`;
}

/** Formats a row's resource, such as 'pods/log' or 'deployments.apps/scale'. */
function nameOf({ group, resource }: Row): string {
  const [plural = '', ...below] = resource.split('/');
  const whole = group === '' ? plural : `${plural}.${group}`;
  return below.length === 0 ? whole : `${whole}/${below.join('/')}`;
}
