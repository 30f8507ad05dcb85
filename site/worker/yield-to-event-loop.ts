// Yields to the event loop through a MessageChannel, which drains all
// microtasks.
import type { Hop } from '../../engine/index.ts';

const hops = new MessageChannel();
/** The resolvers of the pending hop() calls, in order. There can be several,
 *  because simulations may run concurrently. */
const waiting: (() => void)[] = [];

hops.port1.onmessage = () => waiting.shift()!();

export const hop: Hop = () => new Promise((resolve) => {
  waiting.push(resolve);
  hops.port2.postMessage(0);
});
