/**
 * Base32 for codes that people read aloud and type. No letter looks or sounds like a digit, and the last two
 * characters are a checksum.
 */
import { Hasher, hashToHex } from '../../../base/hashing/hash.ts';
import { UnreadableLinkError } from './unreadable-link-error.ts';

const LETTERS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const BITS = 5;
const GROUP = 4;
const CHECK = 2;
/** What people write for a letter that is not there. */
const ALIKE: Readonly<Record<string, string>> = { O: '0', I: '1', L: '1', U: 'V' };

/** `7K2M-09XD-4T`. */
export function encodeBase32(bytes: Uint8Array): string {
  let letters = '';
  let held = 0;
  let bits = 0;
  for (const byte of bytes) {
    held = (held << 8) | byte;
    bits += 8;
    for (; bits >= BITS; bits -= BITS) letters += LETTERS[(held >> (bits - BITS)) & 31];
    held &= (1 << bits) - 1;
  }
  if (bits > 0) letters += LETTERS[(held << (BITS - bits)) & 31];
  return (letters + checksumOf(letters)).match(new RegExp(`.{1,${GROUP}}`, 'g'))?.join('-') ?? '';
}

/** The bytes again, however they were grouped or written; throws Unreadable where a letter is wrong. */
export function decodeBase32(typed: string): Uint8Array {
  const letters = Array.from(
    typed.toUpperCase().replaceAll(/[\s.\-–—]/g, ''),
    (letter) => ALIKE[letter] ?? letter,
  );
  const strange = letters.find((letter) => !LETTERS.includes(letter));
  if (strange !== undefined)
    throw new UnreadableLinkError({ code: 'state.bad.letter', params: { letter: strange } });
  const said = letters.slice(0, -CHECK);
  if (checksumOf(said.join('')) !== letters.slice(-CHECK).join(''))
    throw new UnreadableLinkError({ code: 'state.bad.check' });
  const bytes: number[] = [];
  let held = 0;
  let bits = 0;
  for (const letter of said) {
    held = (held << BITS) | LETTERS.indexOf(letter);
    bits += BITS;
    if (bits < 8) continue;
    bits -= 8;
    bytes.push(held >> bits);
    held &= (1 << bits) - 1;
  }
  return Uint8Array.from(bytes);
}

function checksumOf(letters: string): string {
  const hasher = new Hasher();
  hasher.text(letters);
  const value = Number.parseInt(hashToHex(hasher.value()).slice(-4), 16);
  return `${LETTERS[(value >> BITS) & 31]}${LETTERS[value & 31]}`;
}
