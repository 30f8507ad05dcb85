// A component that replays a recording's Service and EndpointSlice writes into
// a simulated cluster, with the recorded timing.

import type {
  ApiObject, Component, ComponentContext, Millis,
} from '@clusterwright/engine';
import { keyOf } from '@clusterwright/engine';
import type { Process, ResourceClient } from '@clusterwright/engine/realm';
import type { ProxyStep } from './recording.ts';

/** The simulated time allotted to each step of a kube-proxy recording. The
 *  longest step waits for 35 s. */
export const STEP_MS: Millis = 40_000;
/** An annotation added to the replayed writes that precede an object's last
 *  write in a step. The recording has only the final state, so without it those
 *  writes would change nothing. */
const DRAFT = 'draft';

/** Creates a component that replays the recorded API writes in `steps`. For
 *  each step, it stores in `begins` the time at which the first write got its
 *  response. */
export function recorder(
  steps: readonly ProxyStep[],
  begins: Map<number, Millis>,
): Component {
  return (ctx) => ctx.spawn('write', function* () {
    for (const [at, step] of steps.entries()) {
      yield* ctx.clock.sleep(at * STEP_MS + 1 - ctx.clock.now());
      const before = steps[at - 1];
      if (before === undefined) {
        for (const slice of step.endpointSlices ?? []) {
          yield* put(ctx.client.endpointSlices, slice);
        }
      } else yield* play(ctx, before, step, begins);
    }
  });
}

function* play(
  { clock, client }: ComponentContext,
  before: ProxyStep,
  { step, writes = [], services = [], endpointSlices = [] }: ProxyStep,
  begins: Map<number, Millis>,
): Process {
  const gone = (before.endpointSlices ?? []).map(keyOf).filter((key) =>
    !endpointSlices.some((slice) => keyOf(slice) === key));
  for (const [at, { kind, name, answered }] of writes.entries()) {
    const due = (begins.get(step) ?? -Infinity) + answered * 1_000;
    if (due > clock.now()) yield* clock.sleep(due - clock.now());
    const isNamed = (each: ApiObject): boolean => each.metadata.name === name;
    const isLast = !writes.slice(at + 1).some((later) => later.name === name);
    const service = services.find(isNamed);
    if (kind === 'Status') yield* client.endpointSlices.delete(gone.shift()!);
    else if (kind === 'EndpointSlice') {
      yield* put(client.endpointSlices, endpointSlices.find(isNamed)!,
        isLast ? {} : { [DRAFT]: String(at) });
    } else if (service === undefined) {
      yield* client.services.delete(keyOf(before.services!.find(isNamed)!));
    } else {
      const stored = yield* put(client.services, service);
      const { status } = service;
      if (isLast && status.loadBalancer?.ingress) {
        yield* client.services.updateStatus({ ...stored, status });
      }
    }
    if (at === 0) begins.set(step, clock.now());
  }
}

function* put<T extends ApiObject>(
  client: ResourceClient<T>,
  recorded: T,
  annotations: Readonly<Record<string, string>> = {},
): Process<T> {
  const { name, namespace, labels } = recorded.metadata;
  const metadata = { name, namespace, labels, annotations };
  const object = { ...recorded, metadata };
  const { items } = yield* client.list();
  return yield* items.some((each) => keyOf(each) === keyOf(recorded))
    ? client.update(object) : client.create(object);
}
