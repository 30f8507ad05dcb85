// Stubs for the CSI and device resources that this cluster does not have.
// kube-scheduler schedules nothing until it has listed these resources. Lists
// are empty, watches send no events, and other requests get a 404. Discovery
// omits the resources.

import { once } from 'node:events';
import type { ApiRequest } from '../../../engine/entry/api-client.ts';
import { headersOf, writeAnswer } from '../http/write-response.ts';
import type { Route } from '../server-hooks.ts';
import { JSON_TYPE } from '../http-errors.ts';

const KINDS = new Map([
  ['resource.k8s.io/v1/deviceclasses', 'DeviceClass'],
  ['resource.k8s.io/v1/resourceclaims', 'ResourceClaim'],
  ['resource.k8s.io/v1/resourceslices', 'ResourceSlice'],
  ['storage.k8s.io/v1/csidrivers', 'CSIDriver'],
  ['storage.k8s.io/v1/csinodes', 'CSINode'],
  ['storage.k8s.io/v1/csistoragecapacities', 'CSIStorageCapacity'],
  ['storage.k8s.io/v1/volumeattachments', 'VolumeAttachment'],
]);
/** The resourceVersion of the stubbed resources' lists, which are always
 *  empty. */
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
    // Send the request to the simulated API server only to authorize it. That
    // server lacks this resource and checks RBAC first, so a 404 means that the
    // client is allowed.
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
