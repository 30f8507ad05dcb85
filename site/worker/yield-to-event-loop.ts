// Yields to the event loop through a MessageChannel, which drains all
// microtasks.
import type { Hop } from '../../engine/index.ts';

const hops = new MessageChannel();
/** Pending yields, in order. Several simulations may be running at once. */
const waiting: (() => void)[] = [];

hops.port1.onmessage = () => waiting.shift()!();

export const hop: Hop = () => new Promise((resolve) => {
  waiting.push(resolve);
  hops.port2.postMessage(0);
});
