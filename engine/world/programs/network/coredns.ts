// The program in a CoreDNS container, which delegates to the node's `dns`
// component. That component may be learner code, so this file accepts only
// well-formed replies from it, and generates the request trace and the log
// lines itself.
// Upstream: CoreDNS and its log plugin. Unlike upstream, log lines omit sizes
// and durations.

import { RECORD_TYPES, REPLY_CODES, SERVFAIL }
  from '../../../machinery/dns/message.ts';
import type { DnsRecord, Query, Reply, Response }
  from '../../../machinery/dns/message.ts';
import { isAddress } from '../../../machinery/packets/address-range.ts';
import type { Packet } from '../../../machinery/packets/packet.ts';
import type { Container } from '../container.ts';

type Fields = Readonly<Record<string, unknown>>;

const RECORDS_MAX = 5_000;
/** A valid record name or value: printable ASCII, with no line breaks or
 *  terminal escapes. */
const TEXT = /^[ -~]{0,300}$/;
const SETTLES_MS_MAX = 2_000;

/** Validates the `dns` component's output and builds the response to a query
 *  packet. */
export function responseFrom(
  said: unknown,
  { data, source }: Packet,
  container: Container,
): Response {
  const { questions = [] } = (data ?? {}) as Partial<Query>;
  const { replies: given, settlesInMs, logs } = fieldsOf(said);
  const replies = questions.map(({ name, type }, i) => {
    const reply = replyFrom(Array.isArray(given) ? given[i] : undefined);
    const flags = reply.isAuthoritative ? 'qr,aa,rd' : 'qr,rd,ra';
    if (logs === true) {
      container.print(`[INFO] ${source} - "${type} IN ${name}. udp" ${
        reply.code} ${flags}\n`);
    }
    return reply;
  });
  const isTime = typeof settlesInMs === 'number' && settlesInMs > 0;
  return {
    replies, settlesInMs: isTime ? Math.min(settlesInMs, SETTLES_MS_MAX) : 0,
  };
}

function replyFrom(said: unknown): Reply {
  const fields = fieldsOf(said);
  const code = REPLY_CODES.find((each) => each === fields['code']);
  const answers = recordsFrom(fields['answers']);
  const authority = recordsFrom(fields['authority']);
  const additional = recordsFrom(fields['additional']);
  const isAuthoritative = fields['isAuthoritative'] === true;
  return code && answers && authority && additional
    ? { code, answers, authority, additional, isAuthoritative } : SERVFAIL;
}

function recordsFrom(said: unknown): readonly DnsRecord[] | undefined {
  if (!Array.isArray(said) || said.length > RECORDS_MAX) return undefined;
  const records = said.flatMap((each) => recordFrom(each) ?? []);
  return records.length === said.length ? records : undefined;
}

function recordFrom(said: unknown): DnsRecord | undefined {
  const { name, type: given, ttl, data } = fieldsOf(said);
  const type = RECORD_TYPES.find((each) => each === given);
  const isRight = type !== undefined && isText(name) && isText(data)
    && typeof ttl === 'number' && Number.isInteger(ttl) && ttl >= 0
    && (type !== 'A' || isAddress(data));
  return isRight ? { name, type, ttl, data } : undefined;
}

function isText(value: unknown): value is string {
  return typeof value === 'string' && TEXT.test(value);
}

function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? value as Fields : {};
}
