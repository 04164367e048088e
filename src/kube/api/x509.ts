/**
 * Certificate requests (PKCS #10) and certificates (X.509) in their real encodings, so that openssl can read them.
 * As with ServiceAccount tokens, the signature is only a keyed digest.
 */
import { base64 } from '../../base/encoding/base64.ts';
import { type Bytes, der, type DerValue, pem, readDer, readPem, SEQUENCE } from '../../base/encoding/der.ts';
import { utf8Bytes, utf8Text } from '../../base/encoding/utf8.ts';
import { sha256 } from '../../base/hashing/sha256.ts';
import { formatSeconds, parseSeconds } from '../notation/time.ts';

const [INTEGER, BIT_STRING, OCTET_STRING, OID, UTF8_STRING, UTC_TIME, SET] = [2, 3, 4, 6, 0x0c, 0x17, 0x31];
/** Context-specific tags: a request's attributes or a certificate's version, and a certificate's extensions. */
const [TAG_0, TAG_3] = [0xa0, 0xa3];

const SHA256_WITH_RSA = der(SEQUENCE, der(OID, [42, 134, 72, 134, 247, 13, 1, 1, 11]), der(5));
const EXTENSION_REQUEST = [42, 134, 72, 134, 247, 13, 1, 9, 14];
const ALT_NAMES = [85, 29, 17];
const EXTENDED_USAGE = [85, 29, 37];
const USAGE_OIDS = [
  ['server auth', [43, 6, 1, 5, 5, 7, 3, 1]],
  ['client auth', [43, 6, 1, 5, 5, 7, 3, 2]],
] as const;

/** The last number of each attribute's object identifier, 2.5.4.N. */
const ATTRIBUTES = {
  CN: 3,
  serialNumber: 5,
  C: 6,
  L: 7,
  ST: 8,
  street: 9,
  O: 10,
  OU: 11,
  postalCode: 17,
} as const;

export type Subject = Readonly<Record<keyof typeof ATTRIBUTES, readonly string[]>>;

export interface CertificateRequest {
  readonly subject: Subject;
  readonly altNames: Readonly<Record<'DNS' | 'Email' | 'URI' | 'IP', readonly string[]>>;
  /** What the certificate copies from the request. */
  readonly raw: Readonly<Record<'subject' | 'publicKey' | 'altNames', Bytes>>;
}

const childrenOf = (value: DerValue | undefined) => readDer(value?.content);

/** The values in a list of (identifier, value) pairs that have this identifier. */
function valuesOf(pairs: readonly DerValue[], oid: Bytes): readonly DerValue[] {
  return pairs
    .map(childrenOf)
    .flatMap((pair) => (pair[0]?.content.join() === oid.join() ? pair.slice(-1) : []));
}

function subjectOf(name: DerValue | undefined): Subject {
  const pairs = childrenOf(name).flatMap(childrenOf);
  const entries = Object.entries(ATTRIBUTES).map(([key, number]) => [
    key,
    valuesOf(pairs, [85, 4, number]).map(({ content }) => utf8Text(content)),
  ]);
  return Object.fromEntries(entries) as Subject;
}

function addressText(bytes: Bytes): string {
  if (bytes.length === 4) return bytes.join('.');
  const groups = bytes.flatMap((byte, i) =>
    i % 2 === 0 ? [] : ((bytes[i - 1] ?? 0) * 256 + byte).toString(16),
  );
  return groups.join(':').replace(/(^|:)0(:0)+(:|$)/, '::');
}

/** Parses a PEM request, or returns an error message. Its signature is not verified. */
export function parseCertificateRequest(text: string): CertificateRequest | string {
  const bytes = readPem(text, 'CERTIFICATE REQUEST');
  if (bytes === undefined) return 'PEM block type must be CERTIFICATE REQUEST';
  const [, name, publicKey, attributes] = childrenOf(childrenOf(readDer(bytes)[0])[0]);
  if (name?.tag !== SEQUENCE || publicKey?.tag !== SEQUENCE) return 'asn1: syntax error: data truncated';
  const extensions = valuesOf(childrenOf(attributes), EXTENSION_REQUEST)
    .flatMap(childrenOf)
    .flatMap(childrenOf);
  const altNames = valuesOf(extensions, ALT_NAMES)[0]?.content ?? [];
  const names = childrenOf(readDer(altNames)[0]);
  const named = (tag: number, textOf: (bytes: Bytes) => string = utf8Text) =>
    names.flatMap((one) => (one.tag === tag ? textOf(one.content) : []));
  return {
    subject: subjectOf(name),
    altNames: { DNS: named(0x82), Email: named(0x81), URI: named(0x86), IP: named(0x87, addressText) },
    raw: { subject: name.content, publicKey: publicKey.content, altNames },
  };
}

const signatureOf = (content: Bytes, key: string): Bytes => [0, ...sha256(`${key}.${base64(content)}`)];
const timeOf = (unixSeconds: number) =>
  der(UTC_TIME, [...utf8Bytes(formatSeconds(unixSeconds).slice(2).replace(/[-:T]/g, ''))]);
const extension = (oid: Bytes, value: Bytes) => der(SEQUENCE, der(OID, oid), der(OCTET_STRING, value));

/** A PEM certificate from the cluster's CA. `validity` is in Unix seconds. */
export function issueCertificate(
  { raw }: CertificateRequest,
  usages: readonly string[],
  validity: readonly [notBefore: number, notAfter: number],
  key: string,
): string {
  const purposes = USAGE_OIDS.flatMap(([usage, oid]) => (usages.includes(usage) ? der(OID, oid) : []));
  const issuer = der(
    SEQUENCE,
    der(OID, [85, 4, ATTRIBUTES.CN]),
    der(UTF8_STRING, [...utf8Bytes('kubernetes')]),
  );
  const serial = [1, ...sha256(`${validity[0]}.${base64(raw.publicKey)}`).slice(0, 15)];
  const content = [
    der(TAG_0, der(INTEGER, [2])),
    der(INTEGER, serial),
    SHA256_WITH_RSA,
    der(SEQUENCE, der(SET, issuer)),
    der(SEQUENCE, ...validity.map(timeOf)),
    der(SEQUENCE, raw.subject),
    der(SEQUENCE, raw.publicKey),
    der(
      TAG_3,
      der(
        SEQUENCE,
        extension(EXTENDED_USAGE, der(SEQUENCE, purposes)),
        raw.altNames.length === 0 ? [] : extension(ALT_NAMES, raw.altNames),
      ),
    ),
  ].flat();
  const signature = der(BIT_STRING, signatureOf(content, key));
  return pem('CERTIFICATE', der(SEQUENCE, der(SEQUENCE, content), SHA256_WITH_RSA, signature));
}

export interface Certificate {
  readonly subject: Subject;
  /** In Unix seconds. */
  readonly notAfter: number;
  readonly isForClients: boolean;
}

/** Parses a PEM certificate. Undefined unless the CA with this key issued it. */
export function verifyCertificate(text: string, key: string): Certificate | undefined {
  const [signed, , signature] = childrenOf(readDer(readPem(text, 'CERTIFICATE'))[0]);
  if (signed === undefined || signature?.content.join() !== signatureOf(signed.content, key).join())
    return undefined;
  const [, , , , validity, name, , extensions] = childrenOf(signed);
  const end = utf8Text(childrenOf(validity)[1]?.content ?? []);
  const [usage] = valuesOf(childrenOf(childrenOf(extensions)[0]), EXTENDED_USAGE);
  return {
    subject: subjectOf(name),
    notAfter: parseSeconds(end.replace(/^(..)(..)(..)(..)(..)/, '20$1-$2-$3T$4:$5:')) ?? 0,
    isForClients: childrenOf(childrenOf(usage)[0]).some(
      ({ content }) => content.join() === USAGE_OIDS[1][1].join(),
    ),
  };
}
