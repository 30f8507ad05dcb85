// Sets up a command's connection to the API server: the address, the
// credentials (--as, --as-group, --as-uid, --token) and request logging (-v).
// Upstream: cli-runtime/pkg/genericclioptions/config_flags.go and client-go's
// transport/round_trippers.go. The behavior matches kubectl's, except that
// there is only one server and client certificates are not supported.

import type { Stream } from '../kernel/realm.ts';
import { ApiError } from '../machinery/api/errors.ts';
import { clientOver } from '../machinery/client/client.ts';
import type { Client, Network, ServerContext }
  from '../machinery/contract/component.ts';
import type { ApiMessage, Credentials } from '../machinery/contract/request.ts';
import { API } from '../machinery/client/transport.ts';
import type { Carrier } from '../machinery/client/transport.ts';
import { flagOf } from './arguments.ts';
import type { Arguments } from './arguments.ts';
import { UsageError } from './errors.ts';
import { repeated, wholeNumber } from './flag-values.ts';
import { LOG_LEVEL, RequestLog } from './request-log.ts';
import { SERVER } from './kubeconfig.ts';
import type { Settings } from './kubeconfig.ts';

export interface Connection {
  readonly client: Client;
  readonly network: Pick<Network, 'open' | 'call'>;
}

/** Returns the connection for a command. This is the default connection, with a
 *  wrapper if the command sets credentials or logs requests. Throws if the
 *  command targets a server other than this cluster's. */
export function connectionFor(
  ctx: ServerContext,
  args: Arguments,
  settings: Settings,
  complain: (line: string) => void,
): Connection {
  refuseElsewhere(settings.serverFor(args));
  const as = credentialsIn(args, settings);
  const isTold = wholeNumber(args, 'v', 0, 'v') >= LOG_LEVEL;
  if (as === undefined && !isTold) return ctx;
  const { network } = ctx;
  const log = isTold ? new RequestLog(ctx.clock, complain) : undefined;
  const open: Network['open'] = (to, request, options) => {
    const message = said(request as ApiMessage, as);
    const stream = network.open(to, message, options);
    log?.tell(message, stream.opened);
    return stream;
  };
  const call: Network['call'] = (to, request, options) => {
    const answer = network.call(to, said(request as ApiMessage, as), options);
    log?.tell(request as ApiMessage, answer);
    return answer;
  };
  const carrier: Carrier = {
    realm: { open: (...given) => open(...given) as Stream },
    call<R>(message: ApiMessage, timeoutMs: number) {
      return call(API, message, { timeoutMs }) as
        ReturnType<typeof carrier.call<R>>;
    },
  };
  const client = clientOver(carrier, carrier, ctx.client.events);
  return { client, network: { open, call } };
}

/** Throws a connection error unless `server` is this cluster's address, such as
 *  'https://localhost:6443/' or '127.0.0.1:6443'. */
function refuseElsewhere(server: string): void {
  const host = server.replace(/^\w+:\/\//, '').replace(/\/$/, '')
    .replace(/^localhost:/, '127.0.0.1:');
  if (SERVER.endsWith(`//${host}`) && !server.startsWith('http:')) return;
  throw new ApiError('ServiceUnavailable',
    `dial tcp ${host}: connect: no route to host`);
}

function credentialsIn(
  args: Arguments,
  settings: Settings,
): Credentials | undefined {
  const {
    'client-certificate': certificate, token, username,
  } = settings.userFor(args);
  if (certificate) {
    throw new UsageError('nobody has a certificate here: --as=NAME asks as a '
      + 'user, and --token as a ServiceAccount');
  }
  if (username && !token) throw new ApiError('Unauthorized', 'Unauthorized');
  const user = flagOf(args, 'as') || undefined;
  const uid = flagOf(args, 'as-uid') || undefined;
  const groups = repeated(args, 'as-group');
  if (user === undefined && (groups.length > 0 || uid !== undefined)) {
    throw new UsageError('requesting uid, groups or user-extra for  without '
      + 'impersonating a user');
  }
  if (user === undefined && token === undefined) return undefined;
  return {
    ...(user && { user }), ...(uid && { uid }), ...(token && { token }),
    ...(groups.length > 0 && { groups }),
  };
}

/** Attaches credentials to a request. An HTTP request gets them as headers. */
function said(message: ApiMessage, as: Credentials | undefined): ApiMessage {
  if (as === undefined) return message;
  if ('api' in message) return { ...message, as };
  const { user, uid, token, groups } = as;
  const headers = {
    ...message.http.headers,
    ...(token && { Authorization: `Bearer ${token}` }),
    ...(user && { 'Impersonate-User': user }),
    ...(uid && { 'Impersonate-Uid': uid }),
    ...(groups && { 'Impersonate-Group': groups.join(',') }),
  };
  return { http: { ...message.http, headers } };
}
