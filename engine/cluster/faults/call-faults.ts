// Faults that intercept calls between components. They delay, drop or reject a
// call, or crash the caller.

import type { Interceptor, Interference, Phase }
  from '../../kernel/exchange.ts';
import type { HostCall } from '../../kernel/host-call.ts';
import { microsOf } from '../../kernel/time.ts';
import type { Builder } from '../create-cluster.ts';
import { checkMethod, matchesFault } from './faults.ts';
import { partsNamed } from './targets.ts';
import type { CallFault } from '../options.ts';
import { refusalOf } from './injected-errors.ts';

interface CrashTrigger {
  readonly name: string;
  readonly when: 'before' | 'after';
  readonly method: string;
}

/** Arms a fault that crashes a component just before or after its next call of
 *  `method`. Calls `crash` once, with that component's name. */
export function crashAtCall(
  builder: Builder,
  { name, when, method }: CrashTrigger,
  crash: (component: string) => void,
): void {
  checkMethod(method);
  const [first = name] = partsNamed(builder, name);
  const of = first.startsWith(`${name}/`) ? name : first;
  const { kernel } = builder;
  const { interceptors } = kernel.exchange;
  const intercept: Interceptor = (call, phase) => {
    if ((phase === 'request') !== (when === 'before')) return undefined;
    const fault = { method, of, what: 'lose-request' } as const;
    if (!matchesFault(fault, call)) return undefined;
    interceptors.splice(interceptors.indexOf(intercept), 1);
    kernel.agenda.add(kernel.now, () => crash(call.client.name));
    return { lose: true };
  };
  interceptors.push(intercept);
}

/** Injects the fault into matching calls. Returns a function that removes
 *  it. */
export function interfere(
  { kernel }: Builder,
  fault: CallFault,
): () => void {
  const { interceptors } = kernel.exchange;
  const random = kernel.random.fork(`fault/${interceptors.length}`);
  const [low, high] = fault.ms ?? [0, 0];
  const phase = fault.what === 'lose-reply' || fault.when === 'after'
    ? 'reply' : 'request';
  const end = (): void => {
    const index = interceptors.indexOf(intercept);
    if (index >= 0) interceptors.splice(index, 1);
  };
  // Delaying a watch also delays its events, not just the opening request.
  const isOfNews = fault.method.endsWith('.watch') && fault.what === 'delay';
  function intercept(call: HostCall, at: Phase): Interference | undefined {
    if (at !== phase && !(isOfNews && at === 'push')) return undefined;
    if (!matchesFault(fault, call)) return undefined;
    if (fault.once) end();
    if (fault.what === 'refuse') {
      return { answer: refusalOf(call, fault.code) };
    }
    if (fault.what !== 'delay') return { lose: true };
    return { delay: random.integer(microsOf(low), microsOf(high)) };
  }
  interceptors.push(intercept);
  return end;
}
