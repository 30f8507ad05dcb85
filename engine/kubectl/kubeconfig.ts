// An in-memory kubeconfig: clusters, users, and contexts, which combine a
// cluster, a user and a namespace.
// Upstream: client-go/tools/clientcmd. The entries and messages match
// kubectl's. Unlike upstream, the kubeconfig is stored with the simulated
// cluster instead of in a file. A context that names no cluster or user falls
// back to the built-in ones.

import { flagOf } from './arguments.ts';
import type { Arguments } from './arguments.ts';
import { UsageError } from './errors.ts';

export const SERVER = 'https://127.0.0.1:6443';
/** The names of the built-in cluster and user. */
export const CLUSTER = 'clusterwright';
export const USER = 'admin';

/** The fields of one cluster, context or user, by their kubeconfig names. */
export type Entry = Readonly<Record<string, string>>;
type Section = 'clusters' | 'contexts' | 'users';

/** The kubeconfig, which persists between commands. */
export class Settings implements Readonly<Record<Section, Map<string, Entry>>> {
  readonly clusters = new Map<string, Entry>([[CLUSTER, { server: SERVER }]]);
  readonly contexts = new Map<string, Entry>([
    [CLUSTER, { cluster: CLUSTER, user: USER }],
  ]);
  readonly users = new Map<string, Entry>([[USER, {}]]);
  current = CLUSTER;

  /** The namespace for commands that do not specify one. */
  get namespace(): string {
    return this.contexts.get(this.current)?.['namespace'] || 'default';
  }

  /** Returns the context that a command uses. Throws a UsageError if --context
   *  names one that does not exist. */
  contextFor(args: Arguments): Entry {
    return this.#named(args, 'context', 'contexts', this.current);
  }

  /** Returns the API server address that a command uses. */
  serverFor(args: Arguments): string {
    const { cluster = '' } = this.contextFor(args);
    const { server } = this.#named(args, 'cluster', 'clusters', cluster);
    return flagOf(args, 'server') || server || SERVER;
  }

  /** Returns a command's credentials. An empty entry means the admin user. */
  userFor(args: Arguments): Entry {
    const { user = '' } = this.contextFor(args);
    const given = ['client-certificate', 'client-key', 'token']
      .map((field) => [field, flagOf(args, field) ?? ''] as const)
      .filter(([, value]) => value !== '');
    return {
      ...this.#named(args, 'user', 'users', user), ...Object.fromEntries(given),
    };
  }

  #named(
    args: Arguments,
    flag: string,
    section: Section,
    byDefault: string,
  ): Entry {
    const name = flagOf(args, flag);
    const found = this[section].get(name || byDefault);
    if (found !== undefined || !name) return found ?? {};
    const what = flag === 'user' ? 'auth info' : flag;
    throw new UsageError(`${what} "${name}" does not exist`);
  }
}
