// Component that writes a recording's Services and EndpointSlices into a
// cluster of the engine, at the pace at which the recorder wrote them.

import type {
  ApiObject, Component, ComponentContext, Millis,
} from '@clusterwright/engine';
import { keyOf } from '@clusterwright/engine';
import type { Process, ResourceClient } from '@clusterwright/engine/realm';
import type { ProxyStep } from './recording.ts';

/** Time of one step: long enough for the 35 s of the one that only waits. */
export const STEP_MS: Millis = 40_000;
/** Annotation that makes a write a change. The recording has only an object's
 *  last state of each step. */
const DRAFT = 'draft';

/** `begins` gets the time at which each step's first write was answered. */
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
