// A cluster's keys and tokens, the admin kubeconfig built from them, and the
// signer for service account tokens.

import {
  createHash, createHmac, randomBytes, timingSafeEqual,
} from 'node:crypto';
import { stringify } from 'yaml';
import type { TokenSigner } from '../../../engine/entry/served-cluster.ts';
import { clientCertificate, newAuthority } from './certificates.ts';
import type { KeyPair } from './certificates.ts';

export const ADMIN = 'kubernetes-admin';
export const MASTERS = 'system:masters';

export interface Secrets {
  readonly authority: KeyPair;
  readonly admin: KeyPair;
  /** A bearer token that authenticates as the admin. */
  readonly token: string;
  /** The key that signs service account tokens. */
  readonly signingKey: string;
}

export function newSecrets(): Secrets {
  const authority = newAuthority();
  return {
    authority,
    admin: clientCertificate(authority, ADMIN, [MASTERS]),
    token: newKey(),
    signingKey: newKey(),
  };
}

export function newKey(): string {
  return randomBytes(32).toString('base64url');
}

/** Compares two secrets in constant time. */
export function isSameSecret(a: string, b: string): boolean {
  const hash = (text: string): Buffer =>
    createHash('sha256').update(text).digest();
  return timingSafeEqual(hash(a), hash(b));
}

export function signerOf({ signingKey }: Secrets): TokenSigner {
  const sign = (text: string): string =>
    createHmac('sha256', signingKey).update(text).digest('base64url');
  return {
    alg: 'HS256',
    sign,
    verifies: (text, signature) => isSameSecret(signature, sign(text)),
  };
}

const NAME = 'clusterwright';

export const KUBECONFIG = 'kubeconfig';
export const CREDENTIAL_FILES =
  [KUBECONFIG, 'token', 'ca.crt', 'ca.key'] as const;

/** Returns the contents of the files that clients need, by file name. */
export function credentialFiles(
  server: string,
  secrets: Secrets,
): Record<typeof CREDENTIAL_FILES[number], string> {
  const { token, authority: { cert, key } } = secrets;
  return {
    [KUBECONFIG]: kubeconfigOf(server, secrets), token, 'ca.crt': cert,
    'ca.key': key,
  };
}

function kubeconfigOf(server: string, secrets: Secrets): string {
  const data = (pem: string): string => Buffer.from(pem).toString('base64');
  const authority = data(secrets.authority.cert);
  return stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{
      name: NAME, cluster: { server, 'certificate-authority-data': authority },
    }],
    users: [{
      name: `${NAME}-admin`,
      user: {
        'client-certificate-data': data(secrets.admin.cert),
        'client-key-data': data(secrets.admin.key),
      },
    }],
    contexts: [{
      name: NAME, context: { cluster: NAME, user: `${NAME}-admin` },
    }],
    'current-context': NAME,
  }, { lineWidth: 0 });
}
