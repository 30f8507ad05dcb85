// Types and validation for the control requests that callers can send to
// simulated components, such as the registry or the traffic generator.

import type { FaultRequest } from '../world/programs/index.ts';
import type { RegistryFault } from '../world/registry/index.ts';

export type { TrafficRequest as UsersRequest } from '../world/traffic/index.ts';

/** A request to 'shim/NODE', the component that runs a simulated node's
 *  programs. The request injects a fault into those programs, or writes files
 *  to a folder on the node. */
export type MachineRequest = FaultRequest | {
  readonly writeFolder: string;
  readonly files: Readonly<Record<string, string>>;
};

/** A request to 'registry': defines an image, or makes pulls fail or
 *  recover. */
export type RegistryRequest = RegistryFault;

/** The request shapes that one component accepts. Maps the field that
 *  identifies each shape to the other fields that it allows. */
type Forms = Readonly<Record<string, readonly string[]>>;

/** The valid requests of each component, keyed by the component's name without
 *  its '/NODE' suffix. */
const FORMS: Readonly<Record<string, Forms>> = {
  'container-runtime': { networkPlugin: [] },
  kubelet: { delayRenewals: [] },
  'metrics-server': { load: [], fails: [] },
  registry: {
    image: ['sizeBytes', 'user', 'pull', 'runs'], failPull: ['why'],
    mendPull: [],
  },
  shim: {
    exit: ['code'], failProbe: ['kind', 'forMs'], diskIsFull: [],
    takes: ['memory', 'storage'], writeFolder: ['files'], flushRules: [],
  },
  traffic: {
    traffic: [
      'to', 'host', 'port', 'path', 'fromPod', 'through', 'rate', 'once',
      'timeoutMs', 'retries', 'keepAliveMs', 'latencyMs', 'isTls',
    ],
  },
};

/** Fields that identify the requests that components send to each other. Such
 *  requests are not validated, and outside callers may send them too. */
const OWN = new Set([
  'connect', 'cri', 'exec', 'interrupt', 'log', 'lookUp', 'method', 'pull',
  'readFolder', 'shim', 'usage',
]);

/** Throws if the request matches none of the forms that its component
 *  accepts. */
export function checkRequest(component: string, request: unknown): void {
  const [name = ''] = component.split('/');
  const forms = Object.hasOwn(FORMS, name) ? FORMS[name] : undefined;
  if (forms === undefined) return;
  const isRecord = typeof request === 'object' && request !== null;
  const fields = isRecord ? Object.keys(request) : [];
  if (fields.some((field) => OWN.has(field))) return;
  const asked = Object.keys(forms).find((each) => fields.includes(each));
  if (asked === undefined) {
    const known = Object.entries(forms).map(([first, more]) =>
      `{ ${[first, ...more].join(', ')} }`);
    const others = Object.keys(FORMS).filter((other) =>
      fields.some((field) => Object.hasOwn(FORMS[other]!, field)));
    throw new Error(`expected ${known.join(' or ')} for ${component}, found `
      + `${isRecord ? `{ ${fields.join(', ')} }` : String(request)}${
        others.length === 0 ? '' : `, which is for ${others.join(', ')}`}`);
  }
  const stranger = fields.find((field) =>
    field !== asked && !forms[asked]!.includes(field));
  if (stranger === undefined) return;
  throw new Error(`expected { ${[asked, ...forms[asked]!].join(', ')} } for ${
    component}, found "${stranger}"`);
}
