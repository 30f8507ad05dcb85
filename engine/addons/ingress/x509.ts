// Extracts the host names from an X.509 certificate.
// Upstream: Go's crypto/x509, following RFC 5280. Unlike upstream, this does
// not check validity dates, signatures or keys.

import { fromBase64 } from '../../machinery/api/base64.ts';

/** A DER element. Each character of `body` represents one byte. */
interface Element {
  readonly tag: number;
  readonly body: string;
}

const PEM = /-----BEGIN CERTIFICATE-----([\w+/=\s]+)-----END CERTIFICATE-----/;
const COMMON_NAME = '\x55\x04\x03';
const ALTERNATIVE_NAMES = '\x55\x1d\x11';
const VERSION_TAG = 0xa0;
const EXTENSIONS_TAG = 0xa3;
const DNS_NAME_TAG = 0x82;
/** The index of the subject field, which follows the serial number, algorithm,
 *  issuer and validity dates. */
const SUBJECT = 4;

/** Returns the subject alternative names of the first certificate in a PEM
 *  string, or else its common name. Returns undefined if there is no
 *  certificate. */
export function namesIn(pem: string): readonly string[] | undefined {
  const [certificate] = within({ body: fromBase64(PEM.exec(pem)?.[1] ?? '') });
  const [signed] = within(certificate);
  const fields = within(signed).filter(({ tag }) => tag !== VERSION_TAG);
  if (fields.length <= SUBJECT) return undefined;
  const [extensions] = within(fields.find(({ tag }) => tag === EXTENSIONS_TAG));
  const [list] = within(valueOf(within(extensions), ALTERNATIVE_NAMES));
  const names = within(list).filter(({ tag }) => tag === DNS_NAME_TAG);
  const common = valueOf(within(fields[SUBJECT]).flatMap(within), COMMON_NAME);
  return (names.length > 0 || common === undefined ? names : [common])
    .map(({ body }) => body.toLowerCase());
}

/** Returns the last element of the sequence that starts with the OID `id`. */
function valueOf(all: readonly Element[], id: string): Element | undefined {
  return all.map(within).find(([first]) => first?.body === id)?.at(-1);
}

/** Parses the children of a DER element, stopping at the first truncated
 *  one. */
function within({ body }: Pick<Element, 'body'> = { body: '' }): Element[] {
  const found: Element[] = [];
  for (let at = 0; at + 2 <= body.length;) {
    const tag = body.charCodeAt(at);
    const first = body.charCodeAt(at + 1);
    // For lengths of 128 or more, the first byte says how many length bytes
    // follow.
    const start = at + 2 + Math.max(0, first - 0x80);
    const length = first < 0x80 ? first : [...body.slice(at + 2, start)]
      .reduce((sum, byte) => sum * 256 + byte.charCodeAt(0), 0);
    at = start + length;
    if (at <= body.length) found.push({ tag, body: body.slice(start, at) });
  }
  return found;
}
