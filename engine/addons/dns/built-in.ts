// Answers the cluster's names where no Pod does: the server's own answers, with
// no packet, no cache, and no name outside of the cluster.
// Upstream: nothing; a real cluster without CoreDNS has no names.

import type { Process } from '../../kernel/process.ts';
import type { ComponentContext } from '../../machinery/contract/component.ts';
import { SERVFAIL } from '../../machinery/dns/message.ts';
import type { Question, Reply } from '../../machinery/dns/message.ts';
import type { LookUpRequest, LookUpResult }
  from '../../world/programs/network/names.ts';
import { followed } from './aliases.ts';
import { answer } from './answer.ts';
import { WatchedZone } from './watched-zone.ts';

const OPTIONS = { ttl: 30, hasPodNames: true };
const UNKNOWN: Reply = { ...SERVFAIL, code: 'NXDOMAIN' };

/** Begins to watch, and gives what serves a machine's requests. */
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
