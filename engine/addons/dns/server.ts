// The DNS server that does the work of all CoreDNS containers on one node. It
// answers queries for cluster names from its watch caches and forwards the
// rest.
// Upstream: CoreDNS. Unlike upstream, Corefile changes take effect immediately.
// Also, forwarded queries are sent from the node, so the CoreDNS Pod's
// NetworkPolicies cannot block them.

import type { Process } from '../../kernel/process.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import type { Key, Millis } from '../../machinery/api/meta.ts';
import { configmaps } from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Component, ServerContext }
  from '../../machinery/contract/component.ts';
import { CLUSTER_DOMAIN, DNS_PORT, isWithin, NODE_DNS, SERVFAIL }
  from '../../machinery/dns/message.ts';
import type { Query, Question, Reply, Response }
  from '../../machinery/dns/message.ts';
import type { Delivery, PacketMessage, ServedMessage }
  from '../../machinery/packets/packet.ts';
import { followed } from './cname.ts';
import { answer } from './answer.ts';
import type { FindService } from './answer.ts';
import { ReplyCache } from './cache.ts';
import { COREFILE, readCorefile } from './corefile.ts';
import type { Config } from './corefile.ts';
import { WatchedZone } from './zone-informers.ts';

/** How long the `forward` plugin waits for a reply. */
const FORWARD_MS: Millis = 2_000;
/** The maximum number of reply caches, one per CoreDNS Pod. The oldest caches
 *  belong to deleted Pods. */
const CACHES_MAX = 16;

/** Starts the DNS server. Its address on the simulated network is
 *  `ctx.name`. */
export function nameServer(ctx: ServerContext): void {
  new NameServer(ctx).start();
}

/** Creates a DNS server that resolves Service names with the function
 *  `given`. */
export function nameServerBy(given: FindService): Component {
  return (ctx) => new NameServer(ctx as ServerContext, given).start();
}

class NameServer {
  readonly #ctx: ServerContext;
  readonly #given: FindService | undefined;
  readonly #zone: WatchedZone;
  /** One cache per CoreDNS Pod, so two replicas can return different
   *  answers. */
  readonly #caches = new Map<Key, ReplyCache>();
  #config: Config = readCorefile(COREFILE)!;

  constructor(ctx: ServerContext, given?: FindService) {
    this.#ctx = ctx;
    this.#given = given;
    this.#zone = new WatchedZone(ctx);
  }

  start(): void {
    const { network, name } = this.#ctx;
    const files = this.#ctx.informer(configmaps, {
      namespace: 'kube-system', fieldSelector: 'metadata.name=coredns',
    });
    files.onAdd((file) => this.#reload(file));
    files.onUpdate((_before, file) => this.#reload(file));
    network.listen(name, (message) => this.#serve(message as ServedMessage));
  }

  #reload({ data }: v1.ConfigMap): void {
    const config = readCorefile(data?.['Corefile'] ?? '');
    if (config === undefined) {
      this.#ctx.log('cannot read the Corefile, and keeps the last one');
      return;
    }
    this.#config = config;
    this.#caches.clear();
  }

  *#serve({ served, pod }: ServedMessage): Process<object> {
    const { questions = [] } = (served.data ?? {}) as Partial<Query>;
    const replies: Reply[] = [];
    for (const question of questions) {
      replies.push(this.#shuffled(yield* this.#cached(pod, question)));
    }
    const response: Response = {
      replies, settlesInMs: this.#zone.settlesInMs(replies),
    };
    return { ...response, logs: this.#config.logs };
  }

  *#cached(pod: Key, question: Question): Process<Reply> {
    const now = this.#ctx.clock.now();
    const cache = this.#cacheOf(pod);
    const kept = cache?.get(question, now);
    if (kept !== undefined) return kept;
    const reply = yield* followed(question, (each) => this.#ask(each));
    return cache?.put(question, reply, now) ?? reply;
  }

  #cacheOf(pod: Key): ReplyCache | undefined {
    const { cache: options } = this.#config;
    if (options === undefined) return undefined;
    if (!this.#caches.has(pod)) this.#caches.set(pod, new ReplyCache(options));
    if (this.#caches.size > CACHES_MAX) {
      this.#caches.delete(this.#caches.keys().next().value!);
    }
    return this.#caches.get(pod);
  }

  *#ask(question: Question): Process<Reply> {
    const { kubernetes, forwards } = this.#config;
    if (kubernetes !== undefined) {
      // Until the informers have synced, NXDOMAIN could be wrong, so fail
      // instead.
      if (!this.#zone.hasSynced && isWithin(CLUSTER_DOMAIN, question.name)) {
        return SERVFAIL;
      }
      const own = answer(question, this.#zone, kubernetes, this.#given);
      if (own !== undefined) return own;
    }
    return forwards ? yield* this.#forward(question) : SERVFAIL;
  }

  *#forward(question: Question): Process<Reply> {
    const data: Query = { questions: [question] };
    const message: PacketMessage = { packet: {
      source: '', ip: NODE_DNS, port: DNS_PORT, protocol: 'UDP', data,
      timeoutMs: FORWARD_MS, luck: 0,
    } };
    try {
      const delivery = (yield* this.#ctx.network.call('upstream', message, {
        timeoutMs: FORWARD_MS,
      })) as Delivery;
      return (delivery.data as Response).replies[0]!;
    } catch (error) {
      if (!isApiError(error)) throw error;
      return SERVFAIL;
    }
  }

  /** Shuffles the A records, as the `loadbalance` plugin does, because many
   *  clients use only the first address. */
  #shuffled(reply: Reply): Reply {
    if (!this.#config.shuffles) return reply;
    const { random } = this.#ctx;
    const answers = reply.answers.filter(({ type }) => type !== 'A');
    const left = reply.answers.filter(({ type }) => type === 'A');
    while (left.length > 0) {
      answers.push(...left.splice(random.integer(0, left.length - 1), 1));
    }
    return { ...reply, answers };
  }
}
