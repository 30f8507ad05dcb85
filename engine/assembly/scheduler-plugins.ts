// Creates a kube-scheduler with user-written plugins. This file supplies the
// YAML parser, which the scheduler may not import.

import type { Component } from '../machinery/contract/component.ts';
import type { SchedulerPlugin }
  from '../control-plane/scheduler/config/user-plugin.ts';
import { configuredScheduler } from '../control-plane/scheduler/index.ts';
import { documentsIn } from '../kubectl/index.ts';

/** Returns a component for the `kube-scheduler` slot. The configuration in its
 *  `config` flag enables the plugins by name. */
export function schedulerWithPlugins(
  ...plugins: readonly SchedulerPlugin[]
): Component {
  return configuredScheduler(documentsIn, plugins);
}
