// Runs the engine's ReplicaSet controller on your informer: it reads your
// caches of Pods and of sets, and is woken by your calls of its handlers. In
// the slot deployment-controller, that controller does the same.
// Real thing: the shared informer factory of kube-controller-manager.

import { isExpired } from '#engine';
import type {
  ApiError, ApiObject, Clock, Component, ComponentContext, ListOptions,
  ResourceClient, ResourceVersion,
} from '#engine';
import {
  Backoff, deploymentController, describeThrown, REFLECTOR_BACKOFF,
  replicaSetController, withGivenInformers,
} from '#kit';
import type { KeptInformer } from '#kit';
import { suite } from './cases.ts';
import type { Event, Learner, ListWatch } from './contract.ts';

/** Beginnings of lines on the timeline, behind the informer's name. */
export const WATCH_FAILS = 'the watch fails with ';
export const HAS_ENDED = 'runInformer has ended: ';

/** Least of the 5 to 10 minutes that client-go asks a watch to last. */
const WATCH_SECONDS = 300;
/** Least time between the beginnings of two watches if the first has failed. It
 *  keeps an informer that never backs off from using up the run's budget. */
const PAUSE_MS = 500;

export function harness(learner: Learner): Component {
  return (ctx) => {
    // Trials alone name their exercise. In a real cluster nobody asks, and
    // this controller may not read nodes.
    if (ctx.flags['exercise'] !== undefined) suite.serve(learner, ctx);
    const controller = ctx.name === 'deployment-controller'
      ? deploymentController : replicaSetController;
    controller(withGivenInformers(ctx, (kept) => keep(learner, kept, ctx)));
  };
}

/** Lets the controller live on with an old cache if the informer ends, so that
 *  the checks can say why it did. */
export async function keep(
  learner: Learner,
  { name, resource, options, cache, handlers }: KeptInformer<ApiObject>,
  { client, clock, random, log }: ComponentContext,
): Promise<void> {
  const say = (text: string): void => log(`${name}: ${text}`);
  const source = sourceOver(client.resource(resource), options, { clock, say });
  const backoff = new Backoff(REFLECTOR_BACKOFF, random.fork(name));
  const backOff = async (): Promise<void> => {
    await clock.sleep(backoff.next(clock.now()), { idle: backoff.isCapped });
  };
  try {
    await learner.runInformer(source, cache, handlers, { backOff, log: say });
    say(`${HAS_ENDED}it has returned`);
  } catch (error) {
    say(`${HAS_ENDED}it has thrown ${describeThrown(error)}`);
  }
}

interface SourceContext {
  readonly clock: Clock;
  readonly say: (text: string) => void;
}

/** Adapts the component's client to the `ListWatch` that an informer is given.
 *  Real thing: client-go/tools/cache/listwatch.go. */
function sourceOver<T extends ApiObject>(
  client: ResourceClient<T>, options: ListOptions,
  { clock, say }: SourceContext,
): ListWatch<T> {
  let allowedAt = -Infinity;
  async function* watch(after: ResourceVersion): AsyncGenerator<Event<T>> {
    if (clock.now() < allowedAt) await clock.sleep(allowedAt - clock.now());
    const begunAt = clock.now();
    const error = yield* eventsOf(client, options, after);
    if (error === undefined) return;
    allowedAt = begunAt + PAUSE_MS;
    say(`${WATCH_FAILS}${error.code} ${error.reason}: ${error.message}`);
    // Servers say this in an event, which the engine's client has taken apart.
    if (!isExpired(error)) throw error;
    yield Object.freeze({ type: 'ERROR', error });
  }
  return {
    async list() {
      const { items, metadata: { resourceVersion } } =
        await client.list(options);
      return Object.freeze({ items, resourceVersion });
    },
    watch: (after) => ({ [Symbol.asyncIterator]: () => watch(after) }),
  };
}

/** Gives the events of one watch, and returns what it has failed with. */
async function* eventsOf<T extends ApiObject>(
  client: ResourceClient<T>, options: ListOptions, after: ResourceVersion,
): AsyncGenerator<Event<T>, ApiError | undefined> {
  const arrived: Event<T>[] = [];
  let end: { readonly error: ApiError | undefined } | undefined;
  let wake = (): void => {};
  const watching = client.watch({
    ...options, resourceVersion: String(after), allowWatchBookmarks: true,
    timeoutSeconds: WATCH_SECONDS,
    onClosed(error) {
      end = { error: error as ApiError | undefined };
      wake();
    },
  }, (batch) => {
    for (const event of batch) arrived.push(event as Event<T>);
    wake();
  });
  try {
    for (;;) {
      while (arrived.length > 0) yield* arrived.splice(0);
      if (end !== undefined) return end.error;
      await new Promise<void>((resolve) => { wake = resolve; });
    }
  } finally {
    watching.stop();
  }
}
