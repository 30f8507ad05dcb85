// The cluster as hosts want it: with a command line at hand, the HTTP that it
// speaks, server-side apply, kinds that only manifests bring, and commands in
// its images. Only here do they meet, because a cluster needs none of them.

import { INGRESS_MANIFEST } from '../addons/ingress/index.ts';
import { localPathProvisioner } from
  '../addons/local-path-provisioner/index.ts';
import { metricsServer } from '../addons/metrics-server/index.ts';
import { Cloud } from '../cluster/cloud.ts';
import { ControlPlane } from '../cluster/ha/control-plane.ts';
import { buildCluster } from '../cluster/create-cluster.ts';
import type { Cluster, ClusterOptions } from '../cluster/options.ts';
import { CONTROLLER_MANAGER } from '../cluster/slots.ts';
import type { Guests } from '../cluster/slots.ts';
import { readHttp } from '../control-plane/apiserver/doors/request-info.ts';
import { httpDoorWith } from '../control-plane/apiserver/doors/yaml.ts';
import { further, furtherWithStorage } from
  '../control-plane/apiserver/further.ts';
import { fieldManager } from
  '../control-plane/apiserver/managed-fields/field-manager.ts';
import { furtherControllers, lateControllers } from
  '../control-plane/controller-manager/further.ts';
import { furtherScheduler } from '../control-plane/scheduler/further.ts';
import {
  jsonPatch, mergePatch, strategicMergePatch,
} from '../control-plane/apiserver/patch/index.ts';
import { rootOf, structOf } from '../control-plane/apiserver/schema/index.ts';
import { dnsWorld, nameServerPart } from './dns.ts';
import { documentsIn, kubectlRunner, readObjects, yamlText }
  from '../kubectl/index.ts';
import type { Verbs } from '../kubectl/index.ts';
import { networkParts } from './network.ts';
import { terminal } from '../terminal/terminal.ts';
import { busybox } from '../world/programs/shell/index.ts';

/** Manifests of the addons, by the names that minikube has for them. */
export const ADDONS = { ingress: INGRESS_MANIFEST } as const;

const answerHttp = httpDoorWith({ read: documentsIn, write: yamlText });

/** The API's types, which kubectl has compiled in as the server has. */
const SCHEMA = { rootOf, structOf, patched, changedBy: jsonPatch };

/** Without a struct nothing says how a strategic patch merges lists. */
function patched(
  ...[target, patch, struct]: Parameters<typeof strategicMergePatch>
): Readonly<Record<string, unknown>> {
  return struct === undefined ? mergePatch(target, patch) as typeof target
    : strategicMergePatch(target, patch, struct);
}

/** As `createCluster`; its kubectl has the verbs that `verbs` gives when a
 *  line is typed. For pages, which load most verbs when one is needed. */
export function createClusterWithVerbs(
  verbs: () => Verbs,
  options: ClusterOptions = {},
): Cluster {
  return buildCluster(options, guestsOf(verbs, options));
}

/** Gives all that such a cluster has besides the components of every one. */
export function guestsOf(verbs: () => Verbs, options: ClusterOptions): Guests {
  const hasStorage = options.storage !== 'none';
  const hasDnsPods = options.dns === 'pods';
  const late = [
    ...lateControllers.map((each) => ({ ...each, group: CONTROLLER_MANAGER })),
    ...networkParts,
    ...hasDnsPods ? [nameServerPart] : [],
  ];
  return {
    kubectl: kubectlRunner(verbs, SCHEMA, terminal), http: answerHttp, readHttp,
    fieldManager, further: hasStorage ? furtherWithStorage : further,
    controllers: furtherControllers, metricsServer,
    late: hasStorage ? [localPathProvisioner, ...late] : late,
    scheduler: furtherScheduler(documentsIn), commands: busybox,
    readManifest: readObjects, addons: ADDONS, ControlPlane, Cloud,
    ...hasDnsPods && { dns: dnsWorld },
  };
}
