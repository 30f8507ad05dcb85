// Logs in with static credentials from the kubeconfig: a token, a user name and
// password, a client certificate, or none at all.
// Upstream: client-go/transport/token_source.go and cert_rotation.go.

import { Unable } from '../unable.ts';
import { isSame } from './credential.ts';
import type { Credential, KeyPair, Login } from './credential.ts';
import { textIn } from './kubeconfig-entries.ts';
import type { Entry } from './kubeconfig-entries.ts';
import { fileIn, materialIn } from './secret-source.ts';
import type { SecretSource } from './secret-source.ts';

/** Returns the user's static login, or undefined if it has no credentials.
 *  Throws `Unable` if they are unreadable, incomplete or conflicting. */
export function storedLogin(user: Entry): Login | undefined {
  const cert = materialIn(user, 'client-certificate');
  const key = materialIn(user, 'client-key');
  const tokenFile = fileIn(user, 'tokenFile');
  const token = textIn(user, 'token');
  const basic = basicOf(user);
  if (basic !== undefined && (token ?? tokenFile) !== undefined) {
    throw new Unable(`the kubeconfig's user "${user.name}" has both a token `
      + 'and a password: only one of them can be sent');
  }
  if (cert !== undefined && key === undefined) {
    throw new Unable(`the kubeconfig's user "${user.name}" has a client `
      + 'certificate without its client-key');
  }
  if ((cert ?? tokenFile ?? token ?? basic) === undefined) return undefined;
  const bearer = (): string | undefined => tokenFile?.read() ?? token;
  return new StoredLogin([cert, key, tokenFile], () => ({
    authorization: bearer() === undefined ? basic : `Bearer ${bearer()}`,
    certificate: pairOf(cert, key),
  }));
}

function basicOf(user: Entry): string | undefined {
  const name = textIn(user, 'username');
  const password = textIn(user, 'password');
  if ((name ?? password) === undefined) return undefined;
  const both = Buffer.from(`${name ?? ''}:${password ?? ''}`);
  return `Basic ${both.toString('base64')}`;
}

function pairOf(
  cert: SecretSource | undefined,
  key: SecretSource | undefined,
): KeyPair | undefined {
  if (cert === undefined || key === undefined) return undefined;
  return { cert: cert.read(), key: key.read() };
}

class StoredLogin implements Login {
  readonly #materials: readonly (SecretSource | undefined)[];
  readonly #read: () => Credential;
  #credential: Credential;

  constructor(
    materials: readonly (SecretSource | undefined)[],
    read: () => Credential,
  ) {
    this.#materials = materials;
    this.#read = read;
    this.#credential = read();
  }

  credential(): Promise<Credential> {
    const read = this.#read();
    if (!isSame(read, this.#credential)) this.#credential = read;
    return Promise.resolve(this.#credential);
  }

  /** Rereads the files, in case the token or certificate was rotated. */
  async renew(): Promise<boolean> {
    const refused = this.#credential;
    for (const material of this.#materials) material?.forget();
    return await this.credential() !== refused;
  }

  close(): void {}
}

/** The anonymous login, for a user entry without credentials. */
export const NO_LOGIN: Login = new StoredLogin([], () => ({}));
