// The DefaultBinder plugin: binds a Pod to its node, unless another Bind plugin
// did.
// Upstream: pkg/scheduler/framework/plugins/defaultbinder.

import type { Process } from '../../../kernel/process.ts';
import type { PluginHost } from '../framework.ts';
import type { PodInfo } from '../pod-info.ts';

export class DefaultBinder {
  readonly name = 'DefaultBinder';
  readonly #host: PluginHost;

  constructor(host: PluginHost) {
    this.#host = host;
  }

  /** Binds a Pod. The request includes the Pod's UID. Without the UID, a slow
   *  request could bind a newer Pod of the same name that never went through
   *  the filters. */
  *bind({ key, uid }: PodInfo, nodeName: string): Process {
    yield* this.#host.ctx.client.pods.bind(key, nodeName, { uid });
  }
}
