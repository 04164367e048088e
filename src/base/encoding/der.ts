/** The subset of ASN.1 DER and PEM that X.509 needs. */
import { base64, fromBase64Url } from './base64.ts';

export type Bytes = readonly number[];

export interface DerValue {
  readonly tag: number;
  readonly content: Bytes;
}

export const SEQUENCE = 0x30;

/** The values in `bytes`, one after another. Empty if they are malformed. */
export function readDer(bytes: Bytes = []): readonly DerValue[] {
  const values: DerValue[] = [];
  for (let at = 0; at < bytes.length;) {
    const [tag = 0, first = Number.POSITIVE_INFINITY] = bytes.slice(at, at + 2);
    const extra = first < 0x80 ? 0 : first - 0x80;
    const start = at + 2 + extra;
    const length =
      extra === 0 ? first : bytes.slice(at + 2, start).reduce((sum, byte) => sum * 256 + byte, 0);
    at = start + length;
    if (at > bytes.length) return [];
    values.push({ tag, content: bytes.slice(start, at) });
  }
  return values;
}

/** Encodes one value, whose content is the concatenation of `parts`. */
export function der(tag: number, ...parts: readonly Bytes[]): Bytes {
  // Many times faster than `flat`.
  const content = ([] as Bytes).concat(...parts);
  const digits: number[] = [];
  for (let rest = content.length; rest > 0; rest >>= 8) digits.unshift(rest & 255);
  return [tag, ...(content.length < 0x80 ? [content.length] : [0x80 + digits.length, ...digits]), ...content];
}

/** The bytes of the first PEM block; undefined unless it has this type. */
export function readPem(text: string, type: string): Bytes | undefined {
  const [, found, digits = ''] = /^-----BEGIN ([^\n-]+)-----([^-]*)-----END \1-----/m.exec(text) ?? [];
  return found === type ? fromBase64Url(digits.replace(/[\s=]/g, '')) : undefined;
}

export function pem(type: string, bytes: Bytes): string {
  return `-----BEGIN ${type}-----\n${base64(bytes).replace(/.{1,64}/g, '$&\n')}-----END ${type}-----\n`;
}
