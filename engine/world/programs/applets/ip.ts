// The `ip` command, which shows a container's interfaces and routes.
// Upstream: busybox, networking/libiproute. This version is read-only, and
// supports only `address`, `route` and IPv4.

import { addressAt, addressRange, isInRange }
  from '../../../machinery/packets/address-range.ts';
import { BRIDGE_CIDR } from '../../../machinery/packets/addresses.ts';
import type { Command } from '../shell/commands.ts';

export const ip: Command = ({ container: { spec } }, args, streams) => {
  const [object = '', ...rest] = args.slice(1)
    .filter((word) => !word.startsWith('-'));
  const [verb = 'show', device] = rest.filter((word) => word !== 'dev');
  const isOneOf = (word: string, ...wholes: string[]): boolean =>
    word !== '' && wholes.some((whole) => whole.startsWith(word));
  if (!isOneOf(object, 'address', 'route') || !isOneOf(verb, 'show', 'list')) {
    streams.error('Usage: ip address|route [show [dev NAME]]\n');
    return 1;
  }
  const texts = isOneOf(object, 'address')
    ? addressesOf(spec.podIP) : routesOf(spec.podIP);
  const shown = device === undefined
    ? [...texts.values()] : [texts.get(device)];
  if (shown.includes(undefined) || spec.podIP === '') {
    streams.error(`ip: can't find device '${device ?? 'eth0'}'\n`);
    return 1;
  }
  streams.out(shown.join(''));
  return 0;
};

/** Returns the prefix length of a Pod's subnet: 24, or 16 on the container
 *  runtime's default bridge. */
function bitsOf(address: string): number {
  return isInRange(BRIDGE_CIDR, address) ? 16 : 24;
}

function addressesOf(address: string): ReadonlyMap<string, string> {
  const range = addressRange(`${address}/${bitsOf(address)}`);
  const mac = address.split('.')
    .map((part) => Number(part).toString(16).padStart(2, '0')).join(':');
  const lasts = '       valid_lft forever preferred_lft forever\n';
  return new Map([
    ['lo', '1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue qlen 1000\n'
      + '    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00\n'
      + `    inet 127.0.0.1/8 scope host lo\n${lasts}`],
    ['eth0', '2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc '
      + `noqueue\n    link/ether 0a:58:${mac} brd ff:ff:ff:ff:ff:ff\n`
      + `    inet ${range.text} brd ${addressAt(range, range.size - 1)} scope `
      + `global eth0\n${lasts}`],
  ]);
}

function routesOf(address: string): ReadonlyMap<string, string> {
  const bits = bitsOf(address);
  const range = addressRange(`${address}/${bits}`);
  const gateway = addressAt(range, 1) === address
    ? '' : `default via ${addressAt(range, 1)} dev eth0\n`;
  return new Map([['lo', ''], ['eth0', `${gateway}${
    addressAt(range, 0)}/${bits} dev eth0 scope link  src ${address}\n`]]);
}
