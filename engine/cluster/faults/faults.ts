// Which calls a fault is about: 'pods.bind', 'leases.update', 'pods.*',
// 'pods/status.patch', '*'; or 'cri.pullImage' of a runtime.

import { CLOUD_METHODS }
  from '../../control-plane/cloud-controller-manager/cloud-provider.ts';
import type { HostCall } from '../../kernel/host-call.ts';
import { RESOURCES } from '../../machinery/api/resource.ts';
import type { CallFault } from '../options.ts';
import { apiRequestOf, fieldsOf, httpRequestOf, textOf } from '../untrusted.ts';

const METHOD = /^(\*|[a-z]+(\/[a-z]+)?\.([a-zA-Z]+|\*))$/;

/** Refuses what can be no method, and the singular: no call is of 'pod'. */
export function checkMethod(method: string): void {
  const [what, name] = method.split(/[./]/);
  if (what === 'cloud' && !['*', ...CLOUD_METHODS].includes(name ?? '')) {
    throw new Error(`expected cloud.* or a method of the provider (${
      CLOUD_METHODS.join(', ')}), found "${method}"`);
  }
  const isSingular = RESOURCES.some(({ resource, singular }) =>
    singular === what && resource !== what);
  if (METHOD.test(method) && !isSingular) return;
  throw new Error('expected a method such as pods.bind, pods/status.patch, '
    + `leases.*, cri.pullImage or *, found "${method}"`);
}

export function matchesFault(fault: CallFault, call: HostCall): boolean {
  if (fault.of !== undefined && !isOf(call.client.name, fault.of)) return false;
  if (fault.method === '*') return true;
  const method = methodOf(call);
  if (method === undefined) return false;
  return fault.method.endsWith('.*')
    ? method.startsWith(fault.method.slice(0, -1))
    : method === fault.method;
}

/** Takes the name of a slot for all its replicas. */
function isOf(name: string, of: string): boolean {
  return name === of || name === `controllers/${of}`
    || name.startsWith(`${of}/`);
}

function methodOf(call: HostCall): string | undefined {
  const { to, request } = call;
  if (to !== 'api') {
    const method = textOf(fieldsOf(request)[to]);
    return method === undefined ? undefined : `${to}.${method}`;
  }
  const api = apiRequestOf(call) ?? httpRequestOf(call);
  if (api === undefined) return undefined;
  const { resource, subresource, verb } = api;
  if (subresource === 'binding') return `${resource}.bind`;
  if (subresource === 'eviction') return `${resource}.evict`;
  return subresource === undefined
    ? `${resource}.${verb}` : `${resource}/${subresource}.${verb}`;
}
