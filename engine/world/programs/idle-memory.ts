// Estimates a program's idle memory usage, for Pod metrics.
// Upstream: the working set of a cgroup. Here, usage is a fixed number for each
// known server, and it does not count toward memory limits or evictions.

import { imageName } from '../../machinery/api/image-name.ts';
import type { Container } from './container.ts';

const MEBIBYTE = 2 ** 20;
/** The memory usage of idle servers in MiB, by image name. */
const SERVERS: Readonly<Record<string, number>> = {
  'caddy': 12, 'httpd': 7, 'mariadb': 90, 'memcached': 2, 'mongo': 120,
  'mysql': 380, 'nginx': 4, 'nginx-slim': 4, 'postgres': 28, 'redis': 4,
};
const UNKNOWN_SERVER = 14;
const SHELL = 1;

/** Returns a container's idle memory usage in bytes, capped at its limit. */
export function usualMemory(container: Container): number {
  const { spec, memoryLimit, isListening } = container;
  const name = imageName(spec.image);
  const known = Object.hasOwn(SERVERS, name) ? SERVERS[name]! : UNKNOWN_SERVER;
  return Math.min(memoryLimit, (isListening ? known : SHELL) * MEBIBYTE);
}
