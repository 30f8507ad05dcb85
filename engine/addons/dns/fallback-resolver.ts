// Built-in name resolution for clusters without CoreDNS Pods. It returns the
// same answers as the DNS server, but sends no packets, has no cache, and
// resolves no external names.
// Upstream: no equivalent. A real cluster without CoreDNS has no DNS.

import type { Process } from '../../kernel/process.ts';
import type { ComponentContext } from '../../machinery/contract/component.ts';
import { SERVFAIL } from '../../machinery/dns/message.ts';
import type { Question, Reply } from '../../machinery/dns/message.ts';
import type { LookUpRequest, LookUpResult }
  from '../../world/programs/network/dns-lookup-request.ts';
import { followed } from './cname.ts';
import { answer } from './answer.ts';
import { WatchedZone } from './zone-informers.ts';

const OPTIONS = { ttl: 30, hasPodNames: true };
const UNKNOWN: Reply = { ...SERVFAIL, code: 'NXDOMAIN' };

/** Starts the watches and returns the handler for a simulated node's DNS
 *  lookups. */
export function builtInNames(
  ctx: ComponentContext,
): (request: LookUpRequest) => Process<LookUpResult> {
  const zone = new WatchedZone(ctx);
  function* ask(question: Question): Process<Reply> {
    if (!zone.hasSynced) yield* zone.synced();
    return answer(question, zone, OPTIONS) ?? UNKNOWN;
  }
  return function* ({ lookUp: names, types }) {
    let result: LookUpResult = { name: '', replies: [], settlesInMs: 0 };
    for (const name of names) {
      const replies: Reply[] = [];
      for (const type of types) {
        replies.push(yield* followed({ name, type }, ask));
      }
      result = { name, replies, settlesInMs: zone.settlesInMs(replies) };
      if (replies.some(({ answers }) => answers.length > 0)) break;
    }
    return result;
  };
}
