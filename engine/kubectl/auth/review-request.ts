// Sends review requests, such as SelfSubjectAccessReview. The client creates
// the object, and the server returns it with the answer in `status`.
// Upstream: the Create of client-go's authorizationv1 and authenticationv1.

import type { Call } from '../../kernel/call.ts';
import type { ApiObject, New } from '../../machinery/api/meta.ts';
import { apiVersionOf } from '../../machinery/api/resource.ts';
import type { Resource } from '../../machinery/api/resource.ts';
import type { Client } from '../../machinery/contract/component.ts';

export function ask<T extends ApiObject>(
  client: Client,
  resource: Resource<T>,
  spec: object = {},
): Call<T> {
  const { kind } = resource;
  const question = {
    apiVersion: apiVersionOf(resource), kind, metadata: {}, spec,
  };
  return client.resource(resource).create(question as unknown as New<T>);
}
