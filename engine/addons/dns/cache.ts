// The cache of one DNS server. It returns a cached reply, including a negative
// one, until the TTL expires, even if the records have changed.
// Upstream: CoreDNS's cache plugin. Unlike upstream, failures are not cached,
// and a full cache evicts its oldest reply.

import type { Millis } from '../../machinery/api/meta.ts';
import { isWithin } from '../../machinery/dns/message.ts';
import type { DnsRecord, Question, Reply }
  from '../../machinery/dns/message.ts';

export interface CacheOptions {
  /** The longest time to cache a reply, in seconds. */
  readonly ttlMax: number;
  /** Domains whose positive replies are not cached. '' matches all domains. */
  readonly noSuccess: readonly string[];
  /** Domains whose negative replies are not cached. '' matches all domains. */
  readonly noDenial: readonly string[];
}

interface Kept {
  readonly reply: Reply;
  readonly ttl: number;
  readonly since: Millis;
}

/** The minimum TTL in seconds. CoreDNS raises shorter TTLs to this value. */
const TTL_MIN = 5;
const SIZE_MAX = 10_000;

export class ReplyCache {
  readonly #options: CacheOptions;
  readonly #kept = new Map<string, Kept>();

  constructor(options: CacheOptions) {
    this.#options = options;
  }

  // #region cache
  /** Returns a cached reply with its remaining TTL, or undefined on a miss. */
  get(question: Question, now: Millis): Reply | undefined {
    const kept = this.#kept.get(keyFor(question));
    if (kept === undefined) return undefined;
    const left = kept.ttl - Math.floor((now - kept.since) / 1_000);
    return left > 0 ? withTtl(kept.reply, left) : undefined;
  }
  // #endregion cache

  /** Caches a reply, unless caching is disabled for its domain. Either way,
   *  returns the reply with its TTL clamped to the cache's limits. */
  put(question: Question, reply: Reply, now: Millis): Reply {
    const { ttlMax, noSuccess, noDenial } = this.#options;
    const records = [...reply.answers, ...reply.authority];
    if (records.length === 0) return reply;
    const own = Math.min(...records.map((record) => record.ttl));
    const ttl = Math.min(Math.max(own, TTL_MIN), ttlMax);
    const isLeftOut = (reply.answers.length > 0 ? noSuccess : noDenial)
      .some((domain) => domain === '' || isWithin(domain, question.name));
    const key = keyFor(question);
    this.#kept.delete(key);
    if (!isLeftOut) this.#kept.set(key, { reply, ttl, since: now });
    if (this.#kept.size > SIZE_MAX) {
      this.#kept.delete(this.#kept.keys().next().value!);
    }
    return withTtl(reply, ttl);
  }
}

function keyFor({ name, type }: Question): string {
  return `${type} ${name.toLowerCase()}`;
}

function withTtl(reply: Reply, ttl: number): Reply {
  const timed = (record: DnsRecord): DnsRecord => ({ ...record, ttl });
  return {
    ...reply, answers: reply.answers.map(timed),
    authority: reply.authority.map(timed),
    additional: reply.additional.map(timed),
  };
}
