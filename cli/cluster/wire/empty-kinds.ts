// Kinds of which this cluster can have no objects, since it has neither CSI
// drivers nor devices. kube-scheduler places no Pod before it has listed them,
// so their lists are empty and their watches quiet. Discovery leaves them out,
// and every other request for them finds no such resource.

import { once } from 'node:events';
import type { ApiRequest } from '../../../engine/entry/client.ts';
import { headersOf, writeAnswer } from '../http/answer.ts';
import type { Route } from '../plugs.ts';
import { JSON_TYPE } from '../refusal.ts';

const KINDS = new Map([
  ['resource.k8s.io/v1/deviceclasses', 'DeviceClass'],
  ['resource.k8s.io/v1/resourceclaims', 'ResourceClaim'],
  ['resource.k8s.io/v1/resourceslices', 'ResourceSlice'],
  ['storage.k8s.io/v1/csidrivers', 'CSIDriver'],
  ['storage.k8s.io/v1/csinodes', 'CSINode'],
  ['storage.k8s.io/v1/csistoragecapacities', 'CSIStorageCapacity'],
  ['storage.k8s.io/v1/volumeattachments', 'VolumeAttachment'],
]);
/** Version of lists that never change. */
const resourceVersion = '1';
const WATCH_SECONDS_MAX = 1_800;
const headers = { 'Content-Type': JSON_TYPE };

export function emptyKindRoute(
  { verb, group, version, resource, options = {} }: ApiRequest,
  path: string,
): Route | undefined {
  const apiVersion = `${group}/${version}`;
  const kind = KINDS.get(`${apiVersion}/${resource}`);
  if (kind === undefined || verb === 'get') return undefined;
  return async (response, sender) => {
    // Roles come first in the engine, so its 404 means that they allow it.
    const answer = await sender.http(
      { method: 'GET', path: `${path}?watch=${verb === 'watch'}` });
    if (answer.code !== 404) return writeAnswer(response, answer);
    if (verb === 'list') {
      const metadata = { resourceVersion };
      const body = { kind: `${kind}List`, apiVersion, metadata, items: [] };
      return writeAnswer(response, { code: 200, headers, body });
    }
    if (response.destroyed) return;
    response.writeHead(200, headersOf(headers)).flushHeaders();
    if (options.sendInitialEvents === true) {
      const annotations = { 'k8s.io/initial-events-end': 'true' };
      const metadata = { resourceVersion, annotations };
      const object = { kind, apiVersion, metadata };
      response.write(`${JSON.stringify({ type: 'BOOKMARK', object })}\n`);
    }
    const seconds = Math.min(options.timeoutSeconds || Infinity,
      WATCH_SECONDS_MAX);
    const timer = setTimeout(() => response.end(), seconds * 1_000);
    await once(response, 'close');
    clearTimeout(timer);
  };
}
