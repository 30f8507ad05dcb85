// Rebuilds a scheduler's in-memory state by replaying its history. The replay
// uses the same informers, cache, nominations and plugins as the real
// scheduler, but never acts on the cluster.
// Upstream: no equivalent.

import { createRandom } from '../../../kernel/random.ts';
import { Realm } from '../../../kernel/realm.ts';
import type { ApiObject, Key } from '../../../machinery/api/meta.ts';
import type { PodDisruptionBudget } from '../../../machinery/api/policyv1.ts';
import * as resources from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { ComponentContext }
  from '../../../machinery/contract/component.ts';
import { createContext } from '../../../machinery/context/context.ts';
import { SharedInformer } from '../../../machinery/cache/informer.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';
import { apiErrors } from '../../../machinery/client/realm-errors.ts';
import { Cache } from '../cache.ts';
import { SchedulingCycle } from '../cycle.ts';
import type { Decision } from '../cycle.ts';
import type { PluginHost, Profile } from '../framework.ts';
import { knowledgeOf } from '../plugin-listers.ts';
import { podInfoOf } from '../pod-info.ts';
import type { PodInfo } from '../pod-info.ts';
import type { SchedulerOptions } from '../scheduler.ts';
import { WaitingPods } from '../waiting-pods.ts';
import { isAssigned, watchNodes, watchPods } from '../event-handlers.ts';
import { SCHEDULER } from './attempts.ts';
import type { Attempt } from './attempts.ts';
import type { HistoryEvent } from './scheduler-history.ts';

const NOTHING = (): void => {};

export class SchedulerReplay {
  readonly cache = new Cache();
  readonly #realm = new Realm(NOTHING, apiErrors);
  readonly #informers = new Map<string, SharedInformer<ApiObject>>();
  readonly #profiles: ReadonlyMap<string, Profile>;
  readonly #pods: Informer<v1.Pod>;

  constructor(
    { profiles, spread = [resources.replicasets], budgets }: SchedulerOptions,
  ) {
    const ctx: ComponentContext = {
      ...createContext(this.#realm, { name: SCHEDULER }),
      informer: <T extends ApiObject>(resource: resources.Resource<T>) =>
        this.#informer(resources.groupResource(resource)) as
          unknown as Informer<T>,
    };
    const host: PluginHost = {
      ctx, tell: NOTHING, activate: NOTHING, waiting: new WaitingPods(),
    };
    const knowledge = knowledgeOf(ctx, spread);
    const known = budgets && ctx.informer<PodDisruptionBudget>(budgets);
    const preemption = {
      random: createRandom(''), evict: NOTHING, isEvictingFor: () => false,
      budgets: () => known?.list() ?? [],
      *prepare() { yield* []; },
    };
    this.#profiles = new Map(profiles({ ...knowledge, preemption }, host)
      .map((profile) => [profile.schedulerName, profile]));
    this.#pods = ctx.informer(resources.pods);
    const { cache } = this;
    const queue = { add: NOTHING, update: NOTHING, remove: () => undefined };
    watchNodes(ctx.informer(resources.nodes), {
      cache, queue, tell: NOTHING, isOurs: () => true,
    });
    watchPods(this.#pods, {
      cache, queue, tell: NOTHING,
      isOurs: (pod) => this.profileOf(pod) !== undefined,
    });
  }

  /** The schedulerName of each profile. */
  get schedulerNames(): readonly string[] {
    return [...this.#profiles.keys()];
  }

  /** Applies the next step of the scheduler's history. */
  live(moment: HistoryEvent): void {
    switch (moment.kind) {
      case 'ended': return;
      case 'listed':
        return this.#informer(moment.resource).replace(moment.objects);
      case 'saw':
        return this.#informer(moment.resource).apply([moment.event]);
      case 'undone': {
        const pod = this.pod(moment.pod);
        return pod && this.cache.forget(pod);
      }
      case 'tried': return this.#tried(moment.attempt);
    }
  }

  /** Returns the Pod as the scheduler sees it, or undefined if it is
   *  unknown. */
  pod(key: Key): PodInfo | undefined {
    const pod = this.#pods.get(key);
    return pod && podInfoOf(pod);
  }

  profileOf({ spec }: v1.Pod): Profile | undefined {
    return this.#profiles.get(spec.schedulerName ?? '');
  }

  /** Returns the decision that the scheduler would make for the Pod now. */
  decide(profile: Profile, pod: PodInfo): Decision {
    this.#prepare(profile, pod);
    return new SchedulingCycle(profile, createRandom('')).run(pod, this.cache);
  }

  /** Lets the plugins start the informers that they need for an attempt. There
   *  is no need to wait for those informers: their data has either been
   *  replayed already or never reached the scheduler. */
  #prepare({ preBinds = [], postFilters }: Profile, pod: PodInfo): void {
    for (const plugin of [...preBinds, ...postFilters]) {
      const process = plugin.prepare?.(pod);
      while (process?.next().done === false && this.#realm.drain());
    }
  }

  #tried({ pod: key, nodeName, nominatedNodeName }: Attempt): void {
    const pod = this.pod(key);
    if (pod === undefined || isAssigned(pod.pod)) return;
    const { nominations } = this.cache;
    if (nodeName !== undefined) {
      const profile = this.profileOf(pod.pod);
      const node = this.cache.nodes.find(({ name }) => name === nodeName);
      this.cache.assume(pod, nodeName);
      nominations.remove(pod.uid);
      if (profile === undefined || node === undefined) return;
      this.#prepare(profile, pod);
      for (const each of profile.preBinds ?? []) each.reserve(pod, node);
      return;
    }
    this.cache.forget(pod);
    if (nominatedNodeName === null) nominations.remove(pod.uid);
    else if (nominatedNodeName !== undefined) {
      nominations.set(pod, nominatedNodeName);
    }
  }

  #informer(resource: string): SharedInformer<ApiObject> {
    let informer = this.#informers.get(resource);
    if (informer === undefined) {
      informer = new SharedInformer<ApiObject>(this.#realm);
      this.#informers.set(resource, informer);
    }
    return informer;
  }
}
