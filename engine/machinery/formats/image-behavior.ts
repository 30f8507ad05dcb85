// Parses the short YAML description of how the program in an image behaves. The
// simulator needs this description because it cannot run real images.
// Upstream: no equivalent. A real image contains a real program.

import { parseDuration } from '../api/duration.ts';
import type { Millis } from '../api/meta.ts';
import { wholeValue } from '../api/quantity.ts';

/** An image's behavior as a user writes it. Every field is optional. */
export interface ImageDescription {
  /** How long the program takes to start accepting connections, such as
   *  '40s'. */
  readonly startsIn?: string;
  /** The ports that the program listens on. Defaults to the container's
   *  ports. */
  readonly listens?: readonly number[];
  /** The HTTP status, or status and body, for each path. Other paths return
   *  404. By default, every path is served. */
  readonly serves?: Readonly<Record<string,
    number | { readonly status?: number; readonly body?: string }>>;
  /** When the program exits on its own, and its exit code. By default it never
   *  exits. */
  readonly exits?: { readonly after?: string; readonly code?: number };
  /** The program's memory usage over time, such as {0s: 50Mi, 10m: 300Mi}. */
  readonly memory?: Readonly<Record<string, string | number>>;
  /** The CPU time that each request uses. Defaults to '5ms'. */
  readonly cpuPerRequest?: string;
  /** The signals that the program ignores, such as [SIGTERM]. */
  readonly ignores?: readonly string[];
  /** The lines that the program logs once it is listening. */
  readonly says?: readonly string[];
}

/** A parsed ImageDescription, with times in milliseconds and sizes in bytes. */
export interface ImageBehaviour {
  readonly startsInMs?: Millis;
  readonly ports?: readonly number[];
  readonly serves?: Readonly<Record<string, {
    readonly status: number;
    readonly body: string;
  }>>;
  readonly exits?: { readonly afterMs: Millis; readonly code: number };
  /** The changes in memory usage, sorted by time. */
  readonly memory?: readonly {
    readonly afterMs: Millis;
    readonly bytes: number;
  }[];
  readonly requestMs?: Millis;
  readonly ignores?: readonly string[];
  readonly says?: readonly string[];
}

type Reader = (value: unknown) => Partial<ImageBehaviour>;

const READERS: Readonly<Record<keyof ImageDescription, Reader>> = {
  startsIn: (value) => ({ startsInMs: durationOf('startsIn', value) }),
  listens: (value) => ({
    ports: listOf('listens', value).map((port) => {
      if (Number.isInteger(port) && (port as number) > 0) return port as number;
      throw problem('listens', 'ports such as [8080]', value);
    }),
  }),
  serves: (value) => ({
    serves: mapped('serves', value, (answer) => {
      if (typeof answer === 'number') return { status: answer, body: '' };
      const { status = 200, body = '' } = recordOf('serves', answer) as {
        readonly status?: number;
        readonly body?: string;
      };
      return { status: Number(status), body: String(body) };
    }),
  }),
  exits: (value) => {
    const { after = '0s', code = 0 } = recordOf('exits', value);
    return {
      exits: { afterMs: durationOf('exits.after', after), code: Number(code) },
    };
  },
  memory: (value) => ({
    memory: Object.entries(recordOf('memory', value))
      .map(([after, amount]) => ({
        afterMs: durationOf('memory', after),
        bytes: bytesOf(amount),
      })).sort((a, b) => a.afterMs - b.afterMs),
  }),
  cpuPerRequest: (value) => ({
    requestMs: durationOf('cpuPerRequest', value),
  }),
  ignores: (value) => ({ ignores: listOf('ignores', value).map(String) }),
  says: (value) => ({ says: listOf('says', value).map(String) }),
};

/** Parses an image description. Throws an error that names the first invalid
 *  field. */
export function behaviourOf(description: unknown): ImageBehaviour {
  let behaviour: ImageBehaviour = {};
  for (const [name, value] of Object.entries(recordOf('', description))) {
    if (!Object.hasOwn(READERS, name)) {
      throw new Error(`expected one of ${Object.keys(READERS).join(', ')}, `
        + `found "${name}"`);
    }
    const read = READERS[name as keyof ImageDescription];
    behaviour = { ...behaviour, ...read(value) };
  }
  return behaviour;
}

function problem(name: string, expected: string, found: unknown): Error {
  const where = name === '' ? '' : ` for "${name}"`;
  return new Error(`expected ${expected}${where}, found ${
    JSON.stringify(found)}`);
}

function durationOf(name: string, value: unknown): Millis {
  const ms = value === 0 || value === '0'
    ? 0 : parseDuration(String(value));
  if (ms !== undefined) return ms;
  throw problem(name, 'a duration such as 40s', value);
}

function bytesOf(value: unknown): number {
  const bytes = wholeValue(String(value));
  if (Number.isFinite(bytes) && bytes >= 0) return bytes;
  throw problem('memory', 'amounts such as 64Mi', value);
}

function listOf(name: string, value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  throw problem(name, 'a list', value);
}

function recordOf(
  name: string,
  value: unknown,
): Readonly<Record<string, unknown>> {
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
    return value as Readonly<Record<string, unknown>>;
  }
  throw problem(name, 'a map', value);
}

function mapped<T>(
  name: string,
  value: unknown,
  make: (value: unknown) => T,
): Readonly<Record<string, T>> {
  return Object.fromEntries(Object.entries(recordOf(name, value))
    .map(([key, each]) => [key, make(each)]));
}
