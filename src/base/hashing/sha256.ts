import { sha256 as digest } from '@noble/hashes/sha2.js';
import { utf8Bytes } from '../encoding/utf8.ts';

/** SHA-256 (FIPS 180-4) of a text's UTF-8 bytes: the 32 bytes of the digest. `crypto.subtle` would answer only later. */
export const sha256 = (text: string): Uint8Array => digest(utf8Bytes(text));

/** SHA-256 of bytes, in hexadecimal. */
export const sha256Hex = (bytes: ArrayLike<number>): string =>
  Array.from(digest(Uint8Array.from(bytes)), (byte) => byte.toString(16).padStart(2, '0')).join('');
