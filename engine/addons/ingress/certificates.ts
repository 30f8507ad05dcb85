// Chooses the certificate for a name: that of a Secret which an Ingress names,
// else the controller's own, which no client trusts.
// Upstream: createServers and extractTLSSecretName of ingress-nginx. Different:
// nobody looks whether certificate and key belong together.

import { fromBase64 } from '../../machinery/api/base64.ts';
import type { Ingress } from '../../machinery/api/ingress.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Lister } from '../../machinery/cache/informer.ts';
import { coversHost } from '../../machinery/contract/ingress-names.ts';
import type { IngressStep } from '../../machinery/packets/ingress-hop.ts';
import type { Server } from './routes.ts';
import { namesIn } from './x509.ts';

export type Shown = Extract<IngressStep, { readonly what: 'certificate' }>;

/** Characters of a Secret's value that are read; a first certificate, or the
 *  head of a key, is far shorter. */
const READ_MAX = 32_768;

export class Certificates {
  readonly #secrets: Lister<v1.Secret>;
  readonly #names = new WeakMap<v1.Secret, readonly string[] | undefined>();

  constructor(secrets: Lister<v1.Secret>) {
    this.#secrets = secrets;
  }

  /** Asks the oldest of the server's Ingresses that has TLS for the name. */
  shownFor({ ingresses, host: ruled }: Server, host: string): Shown {
    for (const ingress of ruled === '' ? [] : ingresses) {
      const shown = this.#ofIngress(ingress, host);
      if (shown !== undefined) return shown;
    }
    return { what: 'certificate', host, problem: 'not asked for' };
  }

  /** Takes the entry that lists the name, else one whose certificate has it. */
  #ofIngress({ metadata, spec }: Ingress, host: string): Shown | undefined {
    const { tls = [] } = spec;
    const all = tls.map(({ secretName }) =>
      this.#ofSecret(metadata.namespace, secretName, host));
    const listed = tls.findIndex(({ hosts = [] }) =>
      hosts.some((each) => coversHost(each, host)));
    return all[listed] ?? all.find(({ problem }) => problem === undefined);
  }

  #ofSecret(namespace: string, name: string | undefined, host: string): Shown {
    const what = 'certificate';
    if (!name) return { what, host, problem: 'no secret' };
    const shown = { what, host, secret: `${namespace}/${name}` } as const;
    const secret = this.#secrets.get(shown.secret);
    if (secret === undefined) return { ...shown, problem: 'no secret' };
    if (!this.#names.has(secret)) this.#names.set(secret, namesOf(secret));
    const names = this.#names.get(secret);
    if (names === undefined) return { ...shown, problem: 'no certificate' };
    return names.some((each) => coversHost(each, host))
      ? shown : { ...shown, problem: 'other name', names };
  }
}

function namesOf({ data }: v1.Secret): readonly string[] | undefined {
  const text = (key: string): string =>
    fromBase64(data?.[key]?.slice(0, READ_MAX) ?? '');
  return /-----BEGIN [A-Z ]*PRIVATE KEY-----/.test(text('tls.key'))
    ? namesIn(text('tls.crt')) : undefined;
}
