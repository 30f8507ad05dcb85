// Builds a scheduler from the KubeSchedulerConfiguration in its --config flag.
// Upstream: cmd/kube-scheduler. Here, the flag holds the file's contents
// instead of its path.

import type { CheckedComponent, Flags }
  from '../../../machinery/contract/flags.ts';
import { schedulerWith } from '../scheduler.ts';
import type { SchedulerOptions } from '../scheduler.ts';
import { OWN_PLUGINS } from './plugins.ts';
import { optionsOf } from './profiles.ts';
import { readConfiguration } from './read.ts';
import type { ReadDocuments } from './read.ts';
import type { SchedulerPlugin } from './user-plugin.ts';
import { registered } from './user-plugins.ts';

/** The scheduler options that the configuration file does not control. */
export type FixedOptions = Pick<SchedulerOptions, 'spread' | 'budgets'>;

export function configuredScheduler(
  documentsIn: ReadDocuments,
  surroundings: FixedOptions,
  plugins: readonly SchedulerPlugin[],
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
      const read =
        config === undefined ? {} : readConfiguration(config, documentsIn);
      return { ...surroundings, ...optionsOf(read, registry) };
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
