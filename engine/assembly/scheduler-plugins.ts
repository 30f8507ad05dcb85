// Creates a kube-scheduler with user-written plugins. This file supplies the
// YAML parser, which the scheduler may not import.

import type { Component } from '../machinery/contract/component.ts';
import type { SchedulerPlugin }
  from '../control-plane/scheduler/config/user-plugin.ts';
import { configuredScheduler } from '../control-plane/scheduler/index.ts';
import { documentsIn } from '../kubectl/index.ts';

/** Returns a replacement for the built-in kube-scheduler that includes these
 *  plugins. To enable a plugin, name it in the configuration that the
 *  scheduler's `config` flag holds. */
export function schedulerWithPlugins(
  ...plugins: readonly SchedulerPlugin[]
): Component {
  return configuredScheduler(documentsIn, plugins);
}
