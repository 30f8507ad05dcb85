// Issues X.509 certificates. @peculiar/asn1-x509 encodes them, and node:crypto
// generates their keys and signatures (ECDSA on P-256).

import {
  createHash, createPublicKey, generateKeyPairSync, randomBytes, sign,
  X509Certificate,
} from 'node:crypto';
import type { KeyObject } from 'node:crypto';
import { isIP } from 'node:net';
import { AsnConvert, OctetString } from '@peculiar/asn1-schema';
import * as x509 from '@peculiar/asn1-x509';

/** A certificate and its private key, both as PEM. */
export interface KeyPair {
  readonly cert: string;
  readonly key: string;
}

const ECDSA_WITH_SHA256 = '1.2.840.10045.4.3.2';
const COMMON_NAME = '2.5.4.3';
const ORGANIZATION = '2.5.4.10';
const DAY_MS = 86_400_000;
const LONG_DAYS = 3_650;
/** The lifetime of a server certificate. macOS rejects more than 825 days. */
const SERVER_DAYS = 365;

export function newAuthority(): KeyPair {
  const { digitalSignature, keyCertSign } = x509.KeyUsageFlags;
  return issue(nameOf('clusterwright-ca'), LONG_DAYS, [
    extension(x509.id_ce_basicConstraints, true,
      new x509.BasicConstraints({ cA: true })),
    extension(x509.id_ce_keyUsage, true,
      new x509.KeyUsage(digitalSignature | keyCertSign)),
  ]);
}

/** Issues a serving certificate for these host names and IP addresses. */
export function serverCertificate(
  authority: KeyPair,
  hosts: readonly string[],
): KeyPair {
  const names = hosts.map((host) => new x509.GeneralName(
    isIP(host) === 0 ? { dNSName: host } : { iPAddress: host }));
  return issue(nameOf('kube-apiserver'), SERVER_DAYS, [
    ...usedFor(x509.id_kp_serverAuth),
    extension(x509.id_ce_subjectAltName, false,
      new x509.SubjectAlternativeName(names)),
  ], authority);
}

/** Issues a client certificate. Kubernetes reads the common name as the user
 *  and the organizations as groups. */
export function clientCertificate(
  authority: KeyPair,
  user: string,
  groups: readonly string[],
): KeyPair {
  return issue(nameOf(user, groups), LONG_DAYS,
    usedFor(x509.id_kp_clientAuth), authority);
}

function usedFor(purpose: string): x509.Extension[] {
  return [
    extension(x509.id_ce_basicConstraints, true, new x509.BasicConstraints()),
    extension(x509.id_ce_keyUsage, true,
      new x509.KeyUsage(x509.KeyUsageFlags.digitalSignature)),
    extension(x509.id_ce_extKeyUsage, false,
      new x509.ExtendedKeyUsage([purpose])),
  ];
}

/** Generates a key and its certificate, self-signed if no CA is given. */
function issue(
  subject: x509.Name,
  days: number,
  extensions: readonly x509.Extension[],
  authority?: KeyPair,
): KeyPair {
  const { publicKey, privateKey } =
    generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const key = privateKey.export({ type: 'pkcs8', format: 'pem' }) as string;
  const signerKey = authority?.key ?? key;
  const signature =
    new x509.AlgorithmIdentifier({ algorithm: ECDSA_WITH_SHA256 });
  const tbsCertificate = new x509.TBSCertificate({
    version: x509.Version.v3,
    serialNumber: serialNumber(),
    signature,
    issuer: authority === undefined ? subject : subjectOf(authority.cert),
    // Backdate by a day, for clients whose clock is behind.
    validity: new x509.Validity({
      notBefore: daysFromNow(-1), notAfter: daysFromNow(days),
    }),
    subject,
    subjectPublicKeyInfo: infoOf(publicKey),
    extensions: new x509.Extensions([
      ...extensions, ...identifiers(publicKey, createPublicKey(signerKey)),
    ]),
  });
  const signed = new Uint8Array(AsnConvert.serialize(tbsCertificate));
  const der = AsnConvert.serialize(new x509.Certificate({
    tbsCertificate,
    signatureAlgorithm: signature,
    signatureValue: Uint8Array.from(sign('sha256', signed, signerKey)).buffer,
  }));
  return { cert: new X509Certificate(new Uint8Array(der)).toString(), key };
}

/** Returns the subject and authority key identifiers that RFC 5280 requires.
 *  Python 3.13 rejects a chain without them. */
function identifiers(own: KeyObject, signer: KeyObject): x509.Extension[] {
  const idOf = (key: KeyObject): Buffer => createHash('sha1')
    .update(new Uint8Array(infoOf(key).subjectPublicKey)).digest();
  const keyIdentifier = new x509.KeyIdentifier(idOf(signer));
  return [
    extension(x509.id_ce_subjectKeyIdentifier, false,
      new x509.SubjectKeyIdentifier(idOf(own))),
    extension(x509.id_ce_authorityKeyIdentifier, false,
      new x509.AuthorityKeyIdentifier({ keyIdentifier })),
  ];
}

function extension(
  extnID: string,
  critical: boolean,
  value: object,
): x509.Extension {
  const extnValue = new OctetString(AsnConvert.serialize(value));
  return new x509.Extension({ extnID, critical, extnValue });
}

function nameOf(name: string, groups: readonly string[] = []): x509.Name {
  const part = (type: string, utf8String: string) =>
    new x509.RelativeDistinguishedName([new x509.AttributeTypeAndValue({
      type, value: new x509.AttributeValue({ utf8String }),
    })]);
  return new x509.Name([
    ...groups.map((group) => part(ORGANIZATION, group)),
    part(COMMON_NAME, name),
  ]);
}

function subjectOf(cert: string): x509.Name {
  const { raw } = new X509Certificate(cert);
  return AsnConvert.parse(raw, x509.Certificate).tbsCertificate.subject;
}

function infoOf(key: KeyObject): x509.SubjectPublicKeyInfo {
  const der = key.export({ type: 'spki', format: 'der' });
  return AsnConvert.parse(der, x509.SubjectPublicKeyInfo);
}

/** Returns a random serial number. Its first byte is 1, because DER requires a
 *  positive number without leading zeros. */
function serialNumber(): ArrayBuffer {
  return Uint8Array.of(1, ...randomBytes(16)).buffer;
}

/** Rounds down to whole seconds, the precision of certificate dates. */
function daysFromNow(days: number): Date {
  return new Date(Math.floor(Date.now() / 1000) * 1000 + days * DAY_MS);
}
