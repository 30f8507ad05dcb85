// Users of the app, and the names of Services where no name server answers
// them. Both are outside of the cluster.
// Upstream: nothing; a load generator such as fortio.

import type { Process } from '../../kernel/process.ts';
import type { Message } from '../../machinery/contract/component.ts';
import type { LookUpRequest, LookUpResult }
  from '../programs/network/dns-lookup-request.ts';
import type { TrafficRequest } from './request.ts';
import { User } from './user.ts';
import type { TrafficContext } from './user.ts';

/** Range of users' addresses: one that RFC 5737 keeps for examples. */
const USERS = '203.0.113.';
const FIRST_USER = 101;
const USERS_MAX = 150;

type LookUp = (request: LookUpRequest) => Process<LookUpResult>;

/** Starts the component; it listens at its own name. It watches nothing before
 *  the first container asks for a name. */
export function traffic(
  ctx: TrafficContext,
  watchNames: (ctx: TrafficContext) => LookUp,
): void {
  let lookUp: LookUp | undefined;
  const users = new Map<string, TrafficRequest>();
  ctx.network.listen(ctx.name, function* (message): Process<Message> {
    const request = message as TrafficRequest | LookUpRequest;
    if ('lookUp' in request) {
      return yield* (lookUp ??= watchNames(ctx))(request);
    }
    const { traffic: name, rate, once } = request;
    // Single requests leave the users of their name as they are.
    const own = once ? users.get(name) ?? request : { ...request };
    users.set(name, own);
    const place = [...users.keys()].indexOf(name) % USERS_MAX;
    const user = new User(ctx, request, `${USERS}${FIRST_USER + place}`);
    if (once) ctx.spawn('a request', () => user.ask());
    else if (rate !== 0) {
      ctx.spawn('a user', () => user.run(() => users.get(name) === own));
    }
    return null;
  });
}
