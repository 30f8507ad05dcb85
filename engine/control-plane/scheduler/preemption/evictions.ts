// Evicts preemption victims asynchronously, while the scheduling loop continues
// with other Pods.
// Upstream: pkg/scheduler/framework/preemption (prepareCandidateAsync). The
// order of writes to each Pod matches upstream's.

import { all } from '../../../kernel/call.ts';
import type { Call } from '../../../kernel/call.ts';
import type { Process } from '../../../kernel/process.ts';
import type { Random } from '../../../kernel/random.ts';
import { isNotFound } from '../../../machinery/api/errors.ts';
import { isTerminating } from '../../../machinery/api/pods.ts';
import type { PodDisruptionBudget } from '../../../machinery/api/policyv1.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import type { ComponentContext }
  from '../../../machinery/contract/component.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';
import type { Cache } from '../cache.ts';
import type { PluginHost } from '../framework.ts';
import type { PodInfo } from '../pod-info.ts';
import type { PreemptionHost } from './default-preemption.ts';
import type { Candidate } from './victims.ts';

export class Evictions implements PreemptionHost {
  readonly random: Random;
  readonly #host: PluginHost;
  readonly #ctx: ComponentContext;
  readonly #cache: Cache;
  /** The PDB resource. Absent if the API server does not serve it. */
  readonly #resource: Resource<PodDisruptionBudget> | undefined;
  /** The PDB informer, created when preemption first becomes possible. */
  #budgets: Informer<PodDisruptionBudget> | undefined;
  /** The UIDs of preemptors whose evictions are in progress. */
  readonly #underWay = new Set<string>();
  /** The final victim being evicted for each preemptor, by the preemptor's
   *  UID. */
  readonly #lastAsked = new Map<string, PodInfo>();

  constructor(
    host: PluginHost,
    cache: Cache,
    budgets: Resource<PodDisruptionBudget> | undefined,
  ) {
    this.#host = host;
    this.#ctx = host.ctx;
    this.random = host.ctx.random.fork('preemption');
    this.#cache = cache;
    this.#resource = budgets;
  }

  *prepare({ priority }: PodInfo): Process {
    if (this.#resource === undefined || this.#budgets !== undefined) return;
    if (!this.#cache.hasLessImportantThan(priority)) return;
    this.#budgets = this.#ctx.informer(this.#resource);
    yield* this.#budgets.synced;
  }

  budgets(): readonly PodDisruptionBudget[] {
    return this.#budgets?.list() ?? [];
  }

  isEvictingFor({ uid }: PodInfo): boolean {
    if (!this.#underWay.has(uid)) return false;
    const last = this.#lastAsked.get(uid);
    if (last === undefined) return true;
    const now = this.#cache.podOf(last.uid);
    return now !== undefined && !isTerminating(now.pod);
  }

  /** Starts evicting the victims, skipping those that are already
   *  terminating. */
  evict(preemptor: PodInfo, { nodeName, victims }: Candidate): void {
    const staying = victims.filter(({ pod }) => !isTerminating(pod));
    if (staying.length === 0) return;
    this.#underWay.add(preemptor.uid);
    this.#ctx.spawn('preemption', () =>
      this.#run(preemptor, nodeName, staying));
  }

  /** Evicts the victims, handling the last one separately. Deleting the last
   *  victim requeues the preemptor, so the preemptor must be allowed back into
   *  the queue before that deletion. */
  *#run(
    preemptor: PodInfo,
    nodeName: string,
    victims: readonly PodInfo[],
  ): Process {
    const { uid } = preemptor;
    const ask = (some: readonly PodInfo[]): Process<boolean> =>
      this.#ask(preemptor, nodeName, some);
    const cleared = yield* this.#clearNominations(preemptor, nodeName);
    let gone = yield* ask(victims.slice(0, -1));
    if (gone) {
      const last = victims.at(-1)!;
      this.#lastAsked.set(uid, last);
      gone = yield* ask([last]);
    }
    this.#underWay.delete(uid);
    this.#lastAsked.delete(uid);
    // Requeue the preemptor here if a victim disappeared early. A deletion does
    // not requeue the preemptor while evictions are still in progress.
    const isEarly = victims.some((victim) =>
      this.#cache.podOf(victim.uid) === undefined);
    if (!(cleared && gone) || isEarly) this.#host.activate(preemptor);
  }

  /** Clears the nominations of the lower-priority Pods that are nominated to
   *  this node, because those Pods may no longer fit. */
  *#clearNominations(preemptor: PodInfo, nodeName: string): Process<boolean> {
    const lower = [...this.#cache.nominations.on(nodeName)]
      .filter(({ priority }) => priority < preemptor.priority);
    const { isWell } = yield* this.#each(lower, ({ key }) =>
      this.#ctx.client.pods.patch(key, {
        strategic: { status: { nominatedNodeName: null } },
      }, { subresource: 'status' }));
    return isWell;
  }

  /** Evicts the victims and returns whether all requests succeeded. */
  *#ask(
    preemptor: PodInfo,
    nodeName: string,
    victims: readonly PodInfo[],
  ): Process<boolean> {
    const { clock, client } = this.#ctx;
    const { waiting } = this.#host;
    const bound = victims.filter(({ uid }) => waiting.get(uid) === undefined);
    const refused = victims.filter((each) => !bound.includes(each));
    for (const { uid } of refused) {
      waiting.get(uid)!.reject('DefaultPreemption', 'preempted');
    }
    const lastTransitionTime = clock.date();
    const marked = yield* this.#each(bound, ({ key, pod }) =>
      client.pods.patch(key, { strategic: { status: { conditions: [{
        type: 'DisruptionTarget', status: 'True',
        reason: 'PreemptionByScheduler', lastTransitionTime,
        observedGeneration: pod.metadata.generation,
        message: `${preemptor.pod.spec.schedulerName}: preempting to `
          + 'accommodate a higher priority pod',
      }] } } }, { subresource: 'status' }));
    const deleted = yield* this.#each(marked.done, ({ key }) =>
      client.pods.delete(key));
    for (const { pod } of [...refused, ...deleted.done]) {
      client.events.event(pod, 'Normal', 'Preempted',
        `Preempted by pod ${preemptor.uid} on node ${nodeName}`,
        { action: 'Preempting', related: preemptor.pod });
    }
    return marked.isWell && deleted.isWell;
  }

  /** Runs `call` for all Pods in parallel. A Pod that is already gone is not an
   *  error, but is left out of `done`. */
  *#each(
    pods: readonly PodInfo[],
    call: (pod: PodInfo) => Call<unknown>,
  ): Process<{ readonly done: readonly PodInfo[]; readonly isWell: boolean }> {
    const lost = new Set<PodInfo>();
    let isWell = true;
    yield* all(pods.map((pod) => call(pod).catch((error: Error) => {
      lost.add(pod);
      if (isNotFound(error)) return;
      this.#ctx.log(`preemption: ${error.message}`);
      isWell = false;
    })));
    return { done: pods.filter((pod) => !lost.has(pod)), isWell };
  }
}
