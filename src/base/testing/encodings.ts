/** The ways in which editors, shells and web pages change a text. */

const utf16 = (text: string) => Buffer.from(text, 'utf16le');
const utf8 = (text: string) => Buffer.from(text);

export const ENCODINGS: readonly (readonly [name: string, encode: (text: string) => Uint8Array])[] = [
  ['UTF-8', utf8],
  ['UTF-8 with a BOM', (text) => utf8(`\ufeff${text}`)],
  ['UTF-16LE', utf16],
  ['UTF-16LE with a BOM', (text) => utf16(`\ufeff${text}`)],
  ['UTF-16BE', (text) => utf16(text).swap16()],
  ['UTF-16BE with a BOM', (text) => utf16(`\ufeff${text}`).swap16()],
];

/** Encodes text as Chinese Windows saves it. Node has only a decoder, so each character is searched for. */
export function gbk(text: string): Uint8Array {
  const decoder = new TextDecoder('gbk');
  const bytesOf = (character: string): readonly number[] => {
    if (character < '\u0080') return [character.charCodeAt(0)];
    for (let code = 0x8140; code <= 0xfefe; code += 1)
      if (decoder.decode(Uint8Array.of(code >> 8, code & 0xff)) === character)
        return [code >> 8, code & 0xff];
    throw new Error(`GBK has no ${character}`);
  };
  return Uint8Array.from(Array.from(text, bytesOf).flat());
}

/** Applies `change` outside quoted strings, whose spaces are data. */
const outsideQuotes = (text: string, change: (part: string) => string): string =>
  text.replaceAll(/("[^"\n]*"|'[^'\n]*')|[^"']+/g, (part, quoted) => (quoted ? part : change(part)));

export const PASTES: readonly (readonly [name: string, change: (text: string) => string])[] = [
  ['a BOM', (text) => `\ufeff${text}`],
  ['CR line ends', (text) => text.replaceAll('\n', '\r')],
  ['CRLF line ends', (text) => text.replaceAll('\n', '\r\n')],
  ['no-break spaces', (text) => outsideQuotes(text, (part) => part.replaceAll(' ', '\u00a0'))],
  ['alternating indentation', (text) => text.replaceAll(/^ +/gm, (run) => run.replaceAll('  ', '\u00a0 '))],
  ['full-width indentation', (text) => text.replaceAll(/^ +/gm, (run) => '\u3000'.repeat(run.length))],
  ['zero-width spaces', (text) => text.replaceAll(/^(?=\S)/gm, '\u200b')],
];
