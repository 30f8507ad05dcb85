// The simulated cloud provider API, with realistic latency and rate limiting.
// Upstream: a provider's API, and its adapter to the cloud-provider interfaces.
// Unlike upstream, each operation is a single request that returns when the
// work is done. The latencies and limits are typical values, not those of a
// specific provider.

import type { Cloud, CloudRequest }
  from '../../control-plane/cloud-controller-manager/cloud-provider.ts';
import type { Call } from '../../kernel/call.ts';
import type { Process } from '../../kernel/process.ts';
import { microsOf } from '../../kernel/time.ts';
import { badRequest, tooManyRequests } from '../../machinery/api/errors.ts';
import type { Millis } from '../../machinery/api/meta.ts';
import type { Message, ServerContext }
  from '../../machinery/contract/component.ts';
import { numberOf } from '../../machinery/contract/flags.ts';
import { TokenBucket } from '../../machinery/base/token-bucket.ts';
import type { Account } from './account.ts';
import type { Instance } from './instances.ts';

type Span = readonly [Millis, Millis];

const ANSWER: Span = [40, 120];
const CHANGE: Span = [2_000, 4_000];
/** How long it takes to provision a load balancer. Health checks start before
 *  provisioning has finished. */
const BUILD: Span = [20_000, 30_000];

interface Operation {
  readonly takes: Span;
  readonly run: (account: Account, request: CloudRequest) => Message;
}

const OPERATIONS: Readonly<Record<keyof Cloud, Operation>> = {
  instanceExists: {
    takes: ANSWER,
    run: ({ instances }, { target, providerID }) =>
      instances.find(target, providerID) !== undefined,
  },
  instanceShutdown: {
    takes: ANSWER,
    run: (account, request) => instanceOf(account, request).isStopped,
  },
  instanceMetadata: {
    takes: ANSWER,
    run(account, request) {
      const { providerID, instanceType, zone, region, nodeAddresses }
        = instanceOf(account, request);
      return { providerID, instanceType, zone, region, nodeAddresses };
    },
  },
  getLoadBalancer: {
    takes: ANSWER,
    run: ({ balancers }, { service }) => balancers.of(service!) !== undefined,
  },
  ensureLoadBalancer: {
    takes: CHANGE,
    run: ({ balancers }, { service, nodes }) =>
      ({ ingress: [balancers.ensure(service!, nodes!).ingress] }),
  },
  updateLoadBalancer: {
    takes: CHANGE,
    run: ({ balancers }, { service, nodes }) =>
      balancers.update(service!, nodes!),
  },
  ensureLoadBalancerDeleted: {
    takes: CHANGE,
    run: ({ balancers }, { service }) => balancers.remove(service!),
  },
  listRoutes: { takes: ANSWER, run: (account) => account.listRoutes() },
  createRoute: {
    takes: CHANGE, run: (account, { route }) => account.createRoute(route!),
  },
  deleteRoute: {
    takes: CHANGE, run: (account, { route }) => account.deleteRoute(route!),
  },
};

export function cloudApi(ctx: ServerContext, account: Account): void {
  const { clock, flags } = ctx;
  const bucket = new TokenBucket(
    numberOf(flags, 'cloud-api-qps'), numberOf(flags, 'cloud-api-burst'));

  function wait({ cloud, target }: CloudRequest, span: Span): Call<void> {
    const second = Math.floor(clock.now() / 1_000);
    const random = ctx.random.fork(`${cloud} ${target} ${second}`);
    return clock.sleep(random.integer(...span));
  }

  function* serve(request: CloudRequest): Process<Message> {
    if (!Object.hasOwn(OPERATIONS, request?.cloud)) {
      throw badRequest('no such operation');
    }
    if (!bucket.tryTake(microsOf(clock.now()))) {
      throw tooManyRequests('rate limit exceeded');
    }
    const { takes, run } = OPERATIONS[request.cloud];
    const isNew = request.cloud === 'ensureLoadBalancer'
      && account.balancers.of(request.service!) === undefined;
    yield* wait(request, takes);
    const answer = run(account, request) ?? null;
    if (isNew) yield* wait(request, BUILD);
    return answer;
  }

  ctx.network.listen(ctx.name, (request) => serve(request as CloudRequest));
}

function instanceOf(
  { instances }: Account,
  { target, providerID }: CloudRequest,
): Instance {
  const found = instances.find(target, providerID);
  if (found === undefined) throw badRequest('instance not found');
  return found;
}
