// The credentials that authenticate a request, and the interface to get them.

/** An immutable credential. A `Login` keeps returning the same object until the
 *  credential changes. */
export interface Credential {
  /** The Authorization header: 'Bearer …' or 'Basic …'. */
  readonly authorization?: string | undefined;
  /** The client certificate and its key, as PEM. */
  readonly certificate?: KeyPair | undefined;
}

export interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

/** One of the authentication methods that a kubeconfig supports. */
export interface Login {
  /** Returns the current credential. Throws `Unable` if the login fails. */
  credential(): Promise<Credential>;
  /** Gets a new credential after the server rejected the current one. Returns
   *  false if no new one is available. Throws `Unable` if the login fails. */
  renew(): Promise<boolean>;
  /** Stops anything the login started, such as a plugin process. */
  close(): void;
}

export function isSame(one: Credential, other: Credential): boolean {
  return one.authorization === other.authorization
    && one.certificate?.cert === other.certificate?.cert
    && one.certificate?.key === other.certificate?.key;
}
