// Derives the authorization attributes of a request, and builds the Forbidden
// error for a denied one.
// Upstream: apiserver/pkg/endpoints/filters/authorization.go and
// handlers/responsewriters/errors.go. The messages match upstream's.

import { ApiError, forbidden } from '../../../machinery/api/errors.ts';
import type { HttpRequest } from '../../../machinery/contract/component.ts';
import type { ApiRequest } from '../../../machinery/contract/request.ts';
import { readHttp } from '../doors/request-info.ts';
import type { Action } from '../kinds/authorizer-interface.ts';

export function actionOf(request: ApiRequest): Action {
  const { verb, group, resource, subresource = '', name = '' } = request;
  // A Namespace object counts as being in its own namespace, so a user with
  // permissions there can read it.
  const own = group === '' && resource === 'namespaces' ? name : '';
  const { namespace = own } = request;
  return { verb, group, resource, subresource, namespace, name };
}

/** Returns the action to authorize for an HTTP request. A non-resource request,
 *  such as /healthz, is authorized by its path. */
export function actionOfHttp(request: HttpRequest): Action {
  const api = readHttp(request);
  if (api !== undefined) return actionOf(api);
  const [path = ''] = request.path.split('?');
  return {
    verb: request.method.toLowerCase(), path, group: '', resource: '',
    subresource: '', namespace: '', name: '',
  };
}

export function refusal(
  user: string,
  action: Action,
  reason: string,
): ApiError {
  const { verb, path, group, resource, subresource, namespace, name } = action;
  const who = `User ${JSON.stringify(user)} cannot ${verb}`;
  const why = reason === '' ? '' : `: ${reason}`;
  if (path !== undefined) {
    return new ApiError('Forbidden', `forbidden: ${who} path ${
      JSON.stringify(path)}${why}`, { details: {} });
  }
  const what = subresource === '' ? resource : `${resource}/${subresource}`;
  const where = namespace === '' ? 'at the cluster scope'
    : `in the namespace "${namespace}"`;
  return forbidden({ group, resource }, name,
    `${who} resource "${what}" in API group "${group}" ${where}${why}`);
}
