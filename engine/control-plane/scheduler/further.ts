// Makes a scheduler that reads a configuration, and knows volumes, disruption
// budgets and all kinds whose Pods are spread. Clusters without a command line
// are spared the bytes.
// Upstream: the same scheduler; DefaultSelector of
// pkg/scheduler/framework/plugins/helper/spread.go names these kinds.

import type { CheckedComponent } from '../../machinery/contract/flags.ts';
import {
  poddisruptionbudgets, WORKLOADS,
} from '../../machinery/api/resource.ts';
import { configuredScheduler } from './config/configured-scheduler.ts';
import type { FixedOptions } from './config/configured-scheduler.ts';
import { OWN_PLUGINS } from './config/plugins.ts';
import { optionsOf } from './config/profiles.ts';
import { readConfiguration } from './config/read.ts';
import type { ReadDocuments } from './config/read.ts';
import type { SchedulerPlugin } from './config/user-plugin.ts';
import type { SchedulerOptions } from './scheduler.ts';

/** Kinds that it knows beside Pods and nodes. */
const SURROUNDINGS: FixedOptions = {
  spread: WORKLOADS.filter(({ workload }) => workload.isSpread),
  budgets: poddisruptionbudgets,
};

/** Gives what such a configuration makes of the scheduler; absent: the one that
 *  Kubernetes has by default. Throws an Error that says what is wrong. */
export function furtherOptions(
  documentsIn: ReadDocuments,
  config?: string,
): SchedulerOptions {
  const read =
    config === undefined ? {} : readConfiguration(config, documentsIn);
  const registry = new Map(Object.entries(OWN_PLUGINS));
  return { ...SURROUNDINGS, ...optionsOf(read, registry) };
}

/** `documentsIn` reads YAML. A configuration can enable `plugins` beside the
 *  scheduler's own. */
export function furtherScheduler(
  documentsIn: ReadDocuments,
  plugins: readonly SchedulerPlugin[] = [],
): CheckedComponent {
  return configuredScheduler(documentsIn, SURROUNDINGS, plugins);
}
