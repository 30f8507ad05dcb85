// Makes a kube-scheduler that knows plugins of a user's own. Only here does it
// meet the reader of its configuration.

import type { Component } from '../machinery/contract/component.ts';
import type { SchedulerPlugin }
  from '../control-plane/scheduler/config/user-plugin.ts';
import { configuredScheduler } from '../control-plane/scheduler/index.ts';
import { documentsIn } from '../kubectl/index.ts';

/** Gives a component for the slot `kube-scheduler`. Its flag `config` enables
 *  the plugins by their names. */
export function schedulerWithPlugins(
  ...plugins: readonly SchedulerPlugin[]
): Component {
  return configuredScheduler(documentsIn, plugins);
}
