// Finds objects in a recording that are identical except for their names. They
// are interchangeable even in a real cluster: the scheduler may pick either of
// two equal nodes, and either of two equal Pods may be evicted.

import type { Recording } from './recording.ts';

/** The keys ("resource namespace/name") of interchangeable objects. */
export type Siblings = readonly string[];

/** Groups the nodes that have equal capacity and labels. Nodes that a step of
 *  the recording refers to by name are left out. */
export function siblingNodes(
  real: Recording, ours: Recording,
): readonly Siblings[] {
  const named = wordsOfSteps(real);
  const theirs = new Set(ours.header.nodes.map((node) => node.name));
  const groups = new Groups();
  for (const node of real.header.nodes) {
    if (named.has(node.name) || !theirs.has(node.name)) continue;
    const labels = Object.entries(node.labels).filter(
      ([, value]) => value !== node.name);
    groups.add(JSON.stringify([node.allocatable, labels]),
      `nodes /${node.name}`);
  }
  return groups.all;
}

/** Groups the Pods of one manifest that differ only in name and that no step
 *  refers to. */
export function siblingPods(recording: Recording): readonly Siblings[] {
  const named = wordsOfSteps(recording);
  const groups = new Groups();
  for (const step of recording.header.steps) {
    if (step.kind !== 'kubectl' || step.manifest === undefined) continue;
    const namespace = /-n (\S+)/.exec(step.args)?.[1] ?? 'default';
    const text = recording.manifests.get(step.manifest) ?? '';
    for (const document of text.split(/^---[ \t]*$/m)) {
      const [whole, head, name] = POD_NAME.exec(document) ?? [];
      if (whole === undefined || named.has(name!)) continue;
      const rest = document.trim().replace(whole, head!);
      groups.add(`${step.t} ${rest}`, `pods ${namespace}/${name}`);
    }
  }
  return groups.all.filter(({ length }) => length > 1);
}

/** Matches a Pod's manifest up to its name, which is the second group. */
const POD_NAME = /(^kind: Pod\nmetadata: \{name: )([\w.-]+)/m;

class Groups {
  readonly #byKind = new Map<string, string[]>();

  get all(): readonly Siblings[] {
    return [...this.#byKind.values()];
  }

  add(kind: string, key: string): void {
    const group = this.#byKind.get(kind);
    if (group === undefined) this.#byKind.set(kind, [key]);
    else group.push(key);
  }
}

function wordsOfSteps({ header }: Recording): ReadonlySet<string> {
  const words = new Set<string>();
  for (const step of header.steps) {
    for (const value of Object.values(step)) {
      if (typeof value !== 'string') continue;
      for (const word of value.split(/[\s/=,'"]+/)) words.add(word);
    }
  }
  return words;
}
