// Requests that a host may send to the parts of the world, and a sentence for
// one that nobody would understand.

import type { FaultRequest } from '../world/programs/index.ts';
import type { RegistryFault } from '../world/registry/index.ts';

export type { TrafficRequest as UsersRequest } from '../world/traffic/index.ts';

/** Deeds of a machine's programs, or a folder of it, for 'shim/NODE'. */
export type MachineRequest = FaultRequest | {
  readonly writeFolder: string;
  readonly files: Readonly<Record<string, string>>;
};

/** Images and pulls, for 'registry'. */
export type RegistryRequest = RegistryFault;

/** Fields that may stand beside the first one, which says what is asked. */
type Forms = Readonly<Record<string, readonly string[]>>;

/** Forms by the component's name, without its node. */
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

/** Requests that components send each other. Hosts may, too. */
const OWN = new Set([
  'connect', 'cri', 'exec', 'interrupt', 'log', 'lookUp', 'method', 'pull',
  'readFolder', 'shim', 'usage',
]);

/** Throws an Error with a sentence for a request that has none of the forms of
 *  its component. */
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
