// Generates the session script for a new cluster on the cluster page.
import { shopStory } from './default-app.ts';

/** The selectable cluster fixtures, each with its menu label. */
export const FIXTURES = [
  ['shop', 'the ferry shop'],
  ['trio', 'three nodes'], ['solo', 'one node'],
  ['mixed', 'three unequal nodes'], ['two-zones', 'six nodes in two zones'],
  ['ha', 'three nodes, and three for the control plane'],
  ['cloud', 'three nodes, rented in a cloud'],
  ['cloud provider=stratus', 'the same, from another provider'],
] as const;

/** Returns a message that explains why the learner's component in `use` cannot
 *  run in this fixture, or undefined if it can. */
export function whyNoPlace(fixture: string, use: string): string | undefined {
  return fixture === 'ha' && use.includes('slot=etcd/store ')
    ? 'Your store is for a single etcd, and this cluster has three. Choose '
      + 'another cluster for it.'
    : undefined;
}

/** Returns the session script for a new cluster. `use` is the line that
 *  installs a learner's component, or ''. A component for a control plane
 *  machine adds three such machines. A learner's DNS server replaces every DNS
 *  Pod, because none may be scheduled on the node that the exercise names. */
export function newStory(fixture: string, seed: string, use: string): string {
  const text = fixture === 'shop' ? shopStory(seed)
    : `cluster ${fixture} seed=${seed} dns=pods`;
  if (use === '') return text;
  const needsMachines = /\/cp-\d /.test(use) && fixture !== 'ha';
  return `${use.replace(/slot=dns\/\S+/, 'slot=dns')}\n\n${needsMachines
    ? text.replace(/^cluster .*/m, '$& control-planes=3') : text}`;
}
