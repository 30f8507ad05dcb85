// The network plugin: it gives each sandbox the next free address of the node's
// range. A scenario can take it away, slow it down or misconfigure it.
// Upstream: go-cni in containerd, and containernetworking/plugins,
// plugins/ipam/host-local. Same: it goes on from the last address given, so
// that an address rests before it comes back. Different: a new range of the
// node counts at once, under CRI-O too, as with a plugin that reads the Node.

import type { Process } from '../../kernel/process.ts';
import type { Random } from '../../kernel/random.ts';
import { ApiError } from '../../machinery/api/errors.ts';
import type { Millis } from '../../machinery/api/meta.ts';
import type { Clock } from '../../machinery/contract/component.ts';
import { addressAt, addressRange, isRange, placeOf }
  from '../../machinery/packets/address-range.ts';
import type { AddressRange } from '../../machinery/packets/address-range.ts';
import { BRIDGE_CIDR } from '../../machinery/packets/addresses.ts';
import { Signal } from '../../machinery/base/signal.ts';
import type { PluginConfig } from './metadata.ts';
import type { RuntimeState } from './state.ts';

/** Deed of a scenario to the plugin: 'back' ends all others, and two numbers
 *  are the least and the most that it takes longer for a sandbox. */
export type PluginFault =
  'gone' | 'wrong' | 'back' | readonly [low: Millis, high: Millis];

/** Place of the first Pod in a range: 0 is the network, and 1 the bridge. */
const FIRST = 2;

export class NetworkPlugin {
  readonly #clock: Clock;
  readonly #state: RuntimeState;
  readonly #ownCIDR: string | undefined;
  readonly #taken = new Set<string>();
  /** Place of the address that was given last, by its range. */
  readonly #last = new Map<string, number>();
  /** Sandboxes that wait for a slow plugin. */
  readonly #waits = new Set<Signal>();

  /** Without `ownCIDR` it waits for the kubelet to name the node's range. */
  constructor(clock: Clock, state: RuntimeState, ownCIDR: string | undefined) {
    this.#clock = clock;
    this.#state = state;
    this.#ownCIDR = ownCIDR;
  }

  /** Tells whether it has a configuration, right or wrong. */
  get isReady(): boolean {
    return this.#cidr !== undefined;
  }

  get #cidr(): string | undefined {
    const { isGone, isWrong, podCIDR } = this.#state.plugin;
    if (isGone) return undefined;
    return isWrong ? BRIDGE_CIDR : this.#ownCIDR ?? podCIDR;
  }

  /** Takes the node's range, unless it has its own or cannot read this one. */
  setPodCIDR(podCIDR: string): null {
    const { plugin } = this.#state;
    const isNews = this.#ownCIDR === undefined && podCIDR !== plugin.podCIDR;
    if (isNews && isRange(podCIDR)) {
      this.#state.setPlugin({ ...plugin, podCIDR });
    }
    return null;
  }

  suffer(fault: PluginFault): null {
    this.#state.setPlugin(configAfter(this.#state.plugin, fault));
    if (fault === 'back') for (const wait of [...this.#waits]) wait.fire();
    return null;
  }

  /** Waits as long as a slow plugin needs for one sandbox. */
  *delay(random: Random): Process {
    const { delayMs } = this.#state.plugin;
    if (delayMs === undefined) return;
    const [low, high] = delayMs;
    const wait = new Signal();
    const ms = low + random.fork('plugin').next() * (high - low);
    const timer = this.#clock.after(ms, () => wait.fire());
    this.#waits.add(wait);
    yield wait;
    this.#waits.delete(wait);
    timer.cancel();
  }

  // #region attach
  /** Gives a new sandbox its address. The plugin has to be ready. */
  attach(): string {
    const range = addressRange(this.#cidr!);
    // The last address of a range is the one for all.
    const end = range.size - 1;
    let place = this.#last.get(range.text) ?? this.#highestIn(range);
    for (let tried = FIRST; tried < end; tried += 1) {
      place = place + 1 < end ? place + 1 : FIRST;
      const ip = addressAt(range, place);
      if (this.#taken.has(ip)) continue;
      this.#taken.add(ip);
      this.#last.set(range.text, place);
      return ip;
    }
    throw usedUp(range);
  }
  // #endregion attach

  /** Notes an address that a sandbox had before the runtime started. */
  reserve(ip: string): void {
    this.#taken.add(ip);
    if (this.#cidr === undefined) return;
    const range = addressRange(this.#cidr);
    this.#last.set(range.text, this.#highestIn(range));
  }

  free(ip: string): void {
    this.#taken.delete(ip);
  }

  #highestIn(range: AddressRange): number {
    const places = [...this.#taken].map((ip) => placeOf(range, ip)!);
    return Math.max(FIRST - 1, ...places.filter((at) => at < range.size));
  }
}

function configAfter(config: PluginConfig, fault: PluginFault): PluginConfig {
  const { podCIDR } = config;
  switch (fault) {
    case 'back': return podCIDR === undefined ? {} : { podCIDR };
    case 'gone': return { ...config, isGone: true };
    case 'wrong': return { ...config, isGone: false, isWrong: true };
    default: return { ...config, delayMs: fault };
  }
}

function usedUp(range: AddressRange): ApiError {
  return new ApiError('Unknown', 'plugin type="bridge" failed (add): failed to '
    + 'allocate for range 0: no IP addresses available in range set: '
    + `${addressAt(range, 1)}-${addressAt(range, range.size - 2)}`);
}
