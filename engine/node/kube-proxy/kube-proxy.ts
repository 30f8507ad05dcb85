// kube-proxy watches Services and EndpointSlices and keeps its node's netfilter
// rules up to date. Packets never pass through kube-proxy itself, so if it
// exits, the rules keep working but go stale.
// Upstream: cmd/kube-proxy and pkg/proxy. The sync periods match upstream's,
// and a sync likewise writes only what changed. Unlike upstream, this
// kube-proxy starts with the cluster's first Service, and watches its Node only
// once an EndpointSlice has zone hints. It also detects flushed rules in every
// mode, whereas upstream's nftables mode notices them only at its next sync.

import type { Call } from '../../kernel/call.ts';
import type { Process } from '../../kernel/process.ts';
import type * as discoveryv1 from '../../machinery/api/discoveryv1.ts';
import { serviceOf } from '../../machinery/api/endpoint-slice.ts';
import { isEqual } from '../../machinery/api/equal.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { Key, Millis } from '../../machinery/api/meta.ts';
import { endpointslices, nodes, services }
  from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { ZONE } from '../../machinery/api/well-known.ts';
import { BoundedFrequencyRunner }
  from '../../machinery/workqueue/bounded-frequency-runner.ts';
import type { Index } from '../../machinery/cache/cache.ts';
import type { Component, ComponentContext }
  from '../../machinery/contract/component.ts';
import { durationOf, textOf } from '../../machinery/contract/flags.ts';
import type { Informer } from '../../machinery/cache/informer.ts';
import { ruleName } from '../../machinery/packets/service-rules.ts';
import type { ProxyMode, RuleChange, ServiceRules }
  from '../../machinery/packets/service-rules.ts';
import type { OwnNode } from './endpoints.ts';
import type { Netfilter } from './netfilter.ts';
import { compile } from './rules.ts';
import type { Compile } from './rules.ts';

type Slice = discoveryv1.EndpointSlice;

export interface KubeProxyContext extends ComponentContext {
  readonly netfilter: Netfilter;
}

/** How long a sync takes to install its rules, as recorded on a real
 *  cluster. */
const SYNC_MS_MIN: Millis = 5;
const SYNC_MS_MAX: Millis = 30;

const DEPRECATED = 'The ipvs proxier is now deprecated and may be removed in '
  + 'a future release. Please use \'nftables\' instead.';

export function kubeProxy(ctx: KubeProxyContext): void {
  new KubeProxy(ctx, compile, true).start();
}

/** Creates a kube-proxy that calls `given` to compile the whole rule table on
 *  each sync. */
export function kubeProxyBy(given: Compile): Component {
  return (ctx) => new KubeProxy(ctx as KubeProxyContext, given, false).start();
}

class KubeProxy {
  readonly #ctx: KubeProxyContext;
  readonly #compile: Compile;
  /** True if one Service's rules can be compiled without the others. */
  readonly #isSeparable: boolean;
  readonly #nodeName: string;
  readonly #mode: ProxyMode;
  readonly #runner: BoundedFrequencyRunner;
  /** The interval between checks that the node's rules have not been
   *  flushed. */
  readonly #syncPeriodMs: Millis;
  readonly #services: Informer<v1.Service>;
  readonly #slices: Informer<Slice>;
  readonly #slicesOf: Index<Slice>;
  #nodes: Informer<v1.Node> | undefined;
  /** Services whose installed rules may be out of date. */
  readonly #changed = new Set<Key>();
  /** The installed rules, by Service. Undefined if they are unknown, which
   *  makes the next sync rewrite the whole table. */
  #written: Map<Key, readonly ServiceRules[]> | undefined;

  constructor(ctx: KubeProxyContext, given: Compile, isSeparable: boolean) {
    this.#ctx = ctx;
    this.#compile = given;
    this.#isSeparable = isSeparable;
    this.#nodeName = ctx.name.slice(ctx.name.indexOf('/') + 1);
    this.#mode = textOf(ctx.flags, 'proxy-mode') as ProxyMode;
    // The nftables mode has no flags for these periods, and uses the iptables
    // ones.
    const prefix = this.#mode === 'ipvs' ? 'ipvs' : 'iptables';
    const minMs = durationOf(ctx.flags, `${prefix}-min-sync-period`);
    this.#runner = new BoundedFrequencyRunner(ctx.clock, minMs);
    this.#syncPeriodMs = Math.max(
      durationOf(ctx.flags, `${prefix}-sync-period`), minMs, SYNC_MS_MAX);
    this.#services = ctx.informer(services);
    this.#slices = ctx.informer(endpointslices);
    this.#slicesOf = this.#slices.indexBy(serviceOf);
  }

  start(): void {
    if (this.#mode === 'ipvs') this.#ctx.log(DEPRECATED);
    const service = (each: v1.Service): void => this.#noteService(each);
    this.#services.onAdd(service);
    this.#services.onUpdate((before, after) =>
      this.#noteService(after, before));
    this.#services.onDelete(service);
    const slice = (each: Slice): void => this.#noteSlice(each);
    this.#slices.onAdd(slice);
    this.#slices.onUpdate((before, after) => [before, after].forEach(slice));
    this.#slices.onDelete(slice);
    this.#ctx.spawn('sync', () => this.#run());
  }

  #note(service: Key | undefined): void {
    if (service === undefined) return;
    this.#changed.add(service);
    this.#runner.ask();
  }

  /** Requests a sync only if the change can affect the rules. Every sync is
   *  followed by a pause, so a needless sync could delay a real change. With a
   *  custom `compile`, which could depend on any field, every change requests a
   *  sync. */
  #noteService(service: v1.Service, other?: v1.Service): void {
    const bare = (each?: v1.Service): readonly ServiceRules[] =>
      compile(each ? [each] : [], [], { name: this.#nodeName });
    const isIdle = this.#isSeparable && this.#written !== undefined
      && isEqual(bare(service), bare(other));
    if (!isIdle) this.#note(keyOf(service));
  }

  #noteSlice(slice: Slice): void {
    this.#note(serviceOf(slice));
    const isZoned = slice.endpoints?.some(({ hints }) => hints?.forZones);
    if (isZoned && this.#nodes === undefined) this.#watchNode();
  }

  #watchNode(): void {
    const noteAll = (): void => {
      for (const service of this.#services.list()) this.#note(keyOf(service));
    };
    this.#nodes = this.#ctx.informer(nodes, {
      fieldSelector: `metadata.name=${this.#nodeName}`,
    });
    this.#nodes.onAdd(noteAll);
    this.#nodes.onUpdate((before, after) => {
      if (zoneOf(before) !== zoneOf(after)) noteAll();
    });
  }

  /** Waits for both informers before the first sync. Rules built from
   *  incomplete data would reject connections that the previous kube-proxy's
   *  rules still serve. */
  *#run(): Process {
    yield* this.#services.synced;
    yield* this.#slices.synced;
    this.#ctx.spawn('monitor', () => this.#monitor());
    yield* this.#runner.loop(() => this.#sync());
  }

  /** Periodically checks whether the rules were flushed or a sync failed, and
   *  if so requests a full sync. Upstream checks for its KUBE-PROXY-CANARY
   *  chain. */
  *#monitor(): Process<never> {
    const { clock, netfilter } = this.#ctx;
    for (;;) {
      yield* clock.sleep(this.#syncPeriodMs, { idle: true });
      const isKept = this.#written !== undefined
        && (yield* orFalse(netfilter.hasRules(this.#mode)));
      if (isKept) continue;
      this.#written = undefined;
      this.#runner.ask();
    }
  }

  // #region sync
  *#sync(): Process {
    const { clock, random, netfilter } = this.#ctx;
    if (this.#nodes !== undefined) yield* this.#nodes.synced;
    // Changes that arrive while the rules are being written wait for the next
    // sync.
    const change = this.#change();
    yield* clock.sleep(random.integer(SYNC_MS_MIN, SYNC_MS_MAX));
    try {
      if (yield* netfilter.commit(change)) return;
      // The partial update was rejected because the rules were flushed, so
      // resync.
      this.#runner.ask();
    } catch (error) {
      if (!isApiError(error)) throw error;
    }
    this.#written = undefined;
  }
  // #endregion sync

  /** Compiles the changed Services into a rule update, and records it as
   *  written. */
  #change(): RuleChange {
    const isFull = this.#written === undefined;
    const written = this.#written ??= new Map<Key, readonly ServiceRules[]>();
    const keys = [...this.#changed];
    this.#changed.clear();
    const isWhole = isFull || (!this.#isSeparable && keys.length > 0);
    const fresh = this.#compiled(isWhole ? undefined : keys);
    const put: ServiceRules[] = [];
    const remove: string[] = [];
    const looked = isWhole ? [...written.keys(), ...fresh.keys()] : keys;
    for (const key of new Set(looked)) {
      const before = written.get(key) ?? [];
      const after = fresh.get(key) ?? [];
      if (isEqual(before, after)) continue;
      const kept = new Set(after.map(ruleName));
      remove.push(...before.map(ruleName).filter((name) => !kept.has(name)));
      put.push(...after);
      if (after.length > 0) written.set(key, after);
      else written.delete(key);
    }
    return { mode: this.#mode, isFull, put, remove };
  }

  /** Compiles the rules of the given Services (by default all), grouped by
   *  Service. */
  #compiled(keys?: readonly Key[]): ReadonlyMap<Key, readonly ServiceRules[]> {
    const byService = new Map<Key, readonly ServiceRules[]>();
    if (keys?.length === 0) return byService;
    const name = this.#nodeName;
    const node: OwnNode = { name, zone: zoneOf(this.#nodes?.get(name)) };
    const all = this.#compile(
      keys?.flatMap((key) => this.#services.get(key) ?? [])
        ?? this.#services.list(),
      keys?.flatMap((key) => this.#slicesOf.list(key)) ?? this.#slices.list(),
      node,
    );
    for (const rules of all) {
      byService.set(rules.service,
        [...byService.get(rules.service) ?? [], rules]);
    }
    return byService;
  }
}

function* orFalse(call: Call<boolean>): Process<boolean> {
  try {
    return yield* call;
  } catch (error) {
    if (!isApiError(error)) throw error;
    return false;
  }
}

function zoneOf(node: v1.Node | undefined): string | undefined {
  return node?.metadata.labels?.[ZONE];
}
