// The cloud-controller-manager's controllers, by name.
// Upstream: DefaultInitFuncConstructors of cloud-provider/app.

import type { CLOUD_LOOPS, CloudContext } from './cloud-provider.ts';
import { cloudNodeLifecycleController } from './node-lifecycle.ts';
import { cloudNodeController } from './node.ts';
import { nodeRouteController } from './route.ts';
import { serviceLbController } from './service.ts';

export const cloudLoops: Readonly<
  Record<(typeof CLOUD_LOOPS)[number], (ctx: CloudContext) => void>
> = {
  'cloud-node-controller': cloudNodeController,
  'cloud-node-lifecycle-controller': cloudNodeLifecycleController,
  'node-route-controller': nodeRouteController,
  'service-lb-controller': serviceLbController,
};
