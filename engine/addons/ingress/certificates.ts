// Selects the TLS certificate for a host name from the Secrets that Ingresses
// reference. The fallback is the controller's default certificate, which no
// client trusts.
// Upstream: createServers and extractTLSSecretName of ingress-nginx. Unlike
// upstream, the certificate is not checked against the private key.

import { fromBase64 } from '../../machinery/api/base64.ts';
import type { Ingress } from '../../machinery/api/ingress.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Lister } from '../../machinery/cache/informer.ts';
import { coversHost } from '../../machinery/contract/ingress-names.ts';
import type { IngressStep } from '../../machinery/packets/ingress-hop.ts';
import type { Server } from './routes.ts';
import { namesIn } from './x509.ts';

export type CertificateStep =
  Extract<IngressStep, { readonly what: 'certificate' }>;

/** How many characters of a Secret value are read. The first certificate, or
 *  the header of a key, is far shorter than this. */
const READ_MAX = 32_768;

export class Certificates {
  readonly #secrets: Lister<v1.Secret>;
  readonly #names = new WeakMap<v1.Secret, readonly string[] | undefined>();

  constructor(secrets: Lister<v1.Secret>) {
    this.#secrets = secrets;
  }

  /** Returns the certificate for `host`. If several Ingresses configure TLS for
   *  that host, the oldest Ingress wins. */
  shownFor({ ingresses, host: ruled }: Server, host: string): CertificateStep {
    for (const ingress of ruled === '' ? [] : ingresses) {
      const shown = this.#ofIngress(ingress, host);
      if (shown !== undefined) return shown;
    }
    return { what: 'certificate', host, problem: 'not asked for' };
  }

  /** Uses the `spec.tls` entry that lists the host, or else an entry whose
   *  certificate covers the host. */
  #ofIngress(
    { metadata, spec }: Ingress, host: string,
  ): CertificateStep | undefined {
    const { tls = [] } = spec;
    const all = tls.map(({ secretName }) =>
      this.#ofSecret(metadata.namespace, secretName, host));
    const listed = tls.findIndex(({ hosts = [] }) =>
      hosts.some((each) => coversHost(each, host)));
    return all[listed] ?? all.find(({ problem }) => problem === undefined);
  }

  #ofSecret(
    namespace: string, name: string | undefined, host: string,
  ): CertificateStep {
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
