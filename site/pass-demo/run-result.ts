// The result of the demo that runs the learner's component in the example
// application after an exercise is passed. It is plain data that a web worker
// sends to the page.
import type { Millis } from '../../engine/index.ts';
import type { ShopAction } from '../../grader/shop/index.ts';
import type { ContainerKind, ContainerState } from '../art/container-tiles.ts';
import type { RunHistory } from '../run-history/format.ts';

export interface ContainerShown {
  /** The container's Pod, such as 'pod/tickets-c'. */
  readonly pod: string;
  readonly name: string;
  readonly kind: ContainerKind;
  /** The container's states, each with the time at which it began. */
  readonly changes: (readonly [t: Millis, state: ContainerState])[];
}

export interface DemoAction {
  readonly deed: ShopAction;
  readonly at: Millis;
  /** How long the component took to perform this action after the event that
   *  triggered it. */
  readonly after: Millis;
  /** The affected object, such as 'pod/tickets-c' or 'node/node-2'. */
  readonly object: string;
  readonly isYours: boolean;
}

export interface ShopRun {
  /** The display name of the learner's component, such as 'kubelet'. */
  readonly name: string;
  /** The template for the demo's caption, which tells the learner what their
   *  component did. Placeholders such as {machine} are filled in from the
   *  simulation. */
  readonly says: string;
  /** The name of the component that the learner's code replaces, such as
   *  'kubelet/node-2'. */
  readonly yours: string;
  /** The simulated time at which the animation starts. */
  readonly from: Millis;
  readonly film: RunHistory;
  readonly done: readonly DemoAction[];
  /** The state changes of the containers that the learner's kubelet ran. Empty
   *  if the learner's component is not a kubelet. */
  readonly containers: readonly ContainerShown[];
  /** The URL fragment that opens the end of the run on /cluster/. */
  readonly hash: string;
}
