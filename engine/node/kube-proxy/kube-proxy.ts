// kube-proxy: watches Services and EndpointSlices, and keeps the rules of its
// node's kernel up to date. No packet goes through it, so the rules work on
// when it has ended, and grow old.
// Upstream: cmd/kube-proxy and pkg/proxy. Same periods, and a sync sends only
// what has changed. Different: it starts with the cluster's first Service,
// looks at its Node only once a slice has hints for zones, and notices a flush
// in every mode, which upstream's nftables does only at its next sync.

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
  from '../../machinery/workqueue/bounded-runner.ts';
import type { Index } from '../../machinery/cache/cache.ts';
import type { Component, ComponentContext }
  from '../../machinery/contract/component.ts';
import { durationOf, textOf } from '../../machinery/contract/flags.ts';
import type { Informer } from '../../machinery/cache/informer.ts';
import { ruleName } from '../../machinery/packets/rules.ts';
import type { ProxyMode, RuleChange, ServiceRules }
  from '../../machinery/packets/rules.ts';
import type { OwnNode } from './endpoints.ts';
import type { Netfilter } from './netfilter.ts';
import { compile } from './rules.ts';
import type { Compile } from './rules.ts';

type Slice = discoveryv1.EndpointSlice;

export interface KubeProxyContext extends ComponentContext {
  readonly netfilter: Netfilter;
}

/** Time from the begin of a sync until the kernel has its rules, as
 *  recorded. */
const SYNC_MS_MIN: Millis = 5;
const SYNC_MS_MAX: Millis = 30;

const DEPRECATED = 'The ipvs proxier is now deprecated and may be removed in '
  + 'a future release. Please use \'nftables\' instead.';

export function kubeProxy(ctx: KubeProxyContext): void {
  new KubeProxy(ctx, compile, true).start();
}

/** Makes a kube-proxy that asks `given` for the whole table at each sync. */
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
  /** Time between two looks at whether the kernel still has the rules. */
  readonly #syncPeriodMs: Millis;
  readonly #services: Informer<v1.Service>;
  readonly #slices: Informer<Slice>;
  readonly #slicesOf: Index<Slice>;
  #nodes: Informer<v1.Node> | undefined;
  /** Services whose rules may differ from those that the kernel has. */
  readonly #changed = new Set<Key>();
  /** Rules that the kernel has, by Service; undefined if that is not known, so
   *  that the next sync writes the whole table. */
  #written: Map<Key, readonly ServiceRules[]> | undefined;

  constructor(ctx: KubeProxyContext, given: Compile, isSeparable: boolean) {
    this.#ctx = ctx;
    this.#compile = given;
    this.#isSeparable = isSeparable;
    this.#nodeName = ctx.name.slice(ctx.name.indexOf('/') + 1);
    this.#mode = textOf(ctx.flags, 'proxy-mode') as ProxyMode;
    // nftables has no flags of its own for these, and heeds those of iptables.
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

  /** Asks for no sync if no rule can change, so that the pause after it holds
   *  up no change that matters. What a given `compile` heeds is not known. */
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

  /** Waits for both lists: rules made from half of them would refuse
   *  connections that the rules of the last kube-proxy still serve. */
  *#run(): Process {
    yield* this.#services.synced;
    yield* this.#slices.synced;
    this.#ctx.spawn('monitor', () => this.#monitor());
    yield* this.#runner.loop(() => this.#sync());
  }

  /** Asks for a full sync after a flush, and after a sync that failed.
   *  Upstream looks for its chain KUBE-PROXY-CANARY. */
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
    // Changes that come while the kernel is written to wait for the next sync.
    const change = this.#change();
    yield* clock.sleep(random.integer(SYNC_MS_MIN, SYNC_MS_MAX));
    try {
      if (yield* netfilter.commit(change)) return;
      // Kernels refuse a partial change after a flush.
      this.#runner.ask();
    } catch (error) {
      if (!isApiError(error)) throw error;
    }
    this.#written = undefined;
  }
  // #endregion sync

  /** Compiles what has changed, and notes it as written. */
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

  /** Gives the rules of these Services, or of all, by Service. */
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
