// Builds a component context with custom work queues, such as a learner's, so
// that a built-in controller can use those queues unchanged.
// Upstream: client-go/util/workqueue, whose controllers also depend only on the
// queue's interface. Here, a custom queue has no `length` or `failures`.

import { AssertionError } from '../../kernel/assert.ts';
import { Pending } from '../../kernel/call.ts';
import type { Call, ResumeQueue } from '../../kernel/call.ts';
import type { Millis } from '../../kernel/time.ts';
import type { Key } from '../api/meta.ts';
import type { Clock, ComponentContext, WaitOptions }
  from '../contract/component.ts';
import type { Workqueue } from '../workqueue/workqueue.ts';

export interface CustomQueue
  extends Pick<Workqueue, 'add' | 'done' | 'addRateLimited' | 'forget'> {
  get(): Pick<Call<Key>, 'then'>;
  addAfter(key: Key, ms: Millis): void;
}

export type MakeQueue = (clock: Pick<Clock, 'now' | 'after'>) => CustomQueue;

export function withCustomQueues(
  ctx: ComponentContext, make: MakeQueue,
): ComponentContext {
  return { ...ctx, queue: (name) => adapted(ctx, name, make) };
}

/** Resumes a worker synchronously when the custom queue has a key for it. */
const AT_ONCE: ResumeQueue = { resume: (run) => run(), failed: () => {} };

function adapted(
  { clock, spawn }: ComponentContext, name: string, make: MakeQueue,
): Workqueue & { readonly name: string } {
  /** The options of the `addAfter` call in progress. They are applied to any
   *  timer that the custom queue sets during that call. */
  let waitOptions: WaitOptions | undefined;
  const given = make({
    now: () => clock.now(),
    after: (ms, run) => clock.after(ms, run, waitOptions),
  });
  return {
    name,
    add: (key) => given.add(key),
    addAfter(key, ms, options) {
      waitOptions = options;
      try {
        given.addAfter(key, ms);
      } finally {
        waitOptions = undefined;
      }
    },
    addRateLimited: (key) => given.addRateLimited(key),
    forget: (key) => given.forget(key),
    done: (key) => given.done(key),
    get() {
      const call = new Pending<Key>(AT_ONCE);
      // Run `get` as a spawned task. The simulation then waits for the custom
      // queue's promises before it moves on, and stops the component if `get`
      // fails.
      spawn(name, () => given.get().then((key) => call.settle(key)) as never);
      return call;
    },
    failures: () => untold('failures'),
    get length() {
      return untold('length');
    },
  };
}

function untold(what: string): never {
  throw new AssertionError(`no controller asks a given queue for its ${what}`);
}
