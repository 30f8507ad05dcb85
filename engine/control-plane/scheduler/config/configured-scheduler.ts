// Builds a scheduler from the KubeSchedulerConfiguration in its --config flag.
// Upstream: cmd/kube-scheduler. Unlike upstream, --config holds the file's
// contents instead of its path.

import type { CheckedComponent, Flags }
  from '../../../machinery/contract/flags.ts';
import { poddisruptionbudgets, WORKLOADS }
  from '../../../machinery/api/resource.ts';
import { schedulerWith } from '../scheduler.ts';
import type { SchedulerOptions } from '../scheduler.ts';
import { OWN_PLUGINS } from './plugin-registry.ts';
import { optionsOf } from './profiles.ts';
import { readConfiguration } from './read.ts';
import type { ReadDocuments } from './read.ts';
import type { SchedulerPlugin } from './user-plugin.ts';
import { registered } from './user-plugin-adapter.ts';

/** The kinds that the scheduler always watches, regardless of its
 *  configuration. `spread` lists the workloads whose Pods are spread across
 *  nodes by default. Upstream: DefaultSelector of
 *  pkg/scheduler/framework/plugins/helper/spread.go. */
const WATCHED_KINDS: Pick<SchedulerOptions, 'spread' | 'budgets'> = {
  spread: WORKLOADS.filter(({ workload }) => workload.isSpread),
  budgets: poddisruptionbudgets,
};

/** Converts the text of a configuration file to scheduler options, or returns
 *  the Kubernetes defaults if there is none. Throws if the text is invalid. */
export function schedulerOptions(
  documentsIn: ReadDocuments,
  config?: string,
  registry = new Map(Object.entries(OWN_PLUGINS)),
): SchedulerOptions {
  const read =
    config === undefined ? {} : readConfiguration(config, documentsIn);
  return { ...WATCHED_KINDS, ...optionsOf(read, registry) };
}

/** Creates the kube-scheduler component. `documentsIn` is the YAML parser.
 *  `plugins` are custom plugins that a configuration may enable in addition to
 *  the built-in ones. */
export function configuredScheduler(
  documentsIn: ReadDocuments,
  plugins: readonly SchedulerPlugin[] = [],
): CheckedComponent {
  const registry = new Map(Object.entries(OWN_PLUGINS));
  for (const plugin of plugins) {
    if (registry.has(plugin.name)) {
      throw new Error(`a plugin named ${plugin.name} already exists`);
    }
    registry.set(plugin.name, registered(plugin));
  }
  const configured = ({ config }: Flags): SchedulerOptions => {
    try {
      return schedulerOptions(documentsIn, config, registry);
    } catch (error) {
      throw new Error(`config of kube-scheduler: ${(error as Error).message}`,
        { cause: error });
    }
  };
  return Object.assign(
    (ctx: Parameters<CheckedComponent>[0]): void =>
      schedulerWith(configured(ctx.flags))(ctx),
    { checkFlags: (flags: Flags): void => void configured(flags) },
  );
}
