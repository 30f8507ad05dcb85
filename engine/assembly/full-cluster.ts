// Supplies a cluster with kubectl and its YAML parser, which cluster/ may not
// import, and with the defaults for its other dependencies.

import { buildCluster } from '../cluster/create-cluster.ts';
import type { Cluster, ClusterOptions } from '../cluster/options.ts';
import type { ClusterDependencies } from '../cluster/slots.ts';
import { fieldManager } from '../control-plane/apiserver/index.ts';
import {
  jsonPatch, mergePatch, strategicMergePatch,
} from '../control-plane/apiserver/patch/index.ts';
import { rootOf, structOf } from '../control-plane/apiserver/schema/index.ts';
import { etcd } from '../control-plane/etcd/index.ts';
import { documentsIn, kubectlRunner, readObjects, yamlText }
  from '../kubectl/index.ts';
import type { Verbs } from '../kubectl/index.ts';
import { terminal } from '../terminal/terminal.ts';
import { busybox } from '../world/programs/shell/index.ts';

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
  return buildCluster(options, defaultDependencies(verbs));
}

/** Returns the dependencies of an ordinary simulated cluster. */
export function defaultDependencies(verbs: () => Verbs): ClusterDependencies {
  return {
    kubectl: kubectlRunner(verbs, SCHEMA, terminal),
    yaml: { read: documentsIn, write: yamlText },
    readManifest: readObjects,
    etcd,
    fieldManager,
    signer: undefined,
    commands: busybox,
    heard: () => {},
  };
}
