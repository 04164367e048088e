/** The hash by which CoreDNS tells whether its Corefile has changed, and which it logs: SHA-512 of the parsed blocks as JSON. Models plugin/reload/reload.go. */
import { sha512 } from '@noble/hashes/sha2.js';
import { utf8Bytes } from '../../../../../base/encoding/utf8.ts';
import { type CorefileSource, readServerBlocks } from './server-blocks.ts';
import { CorefileError } from './token-reader.ts';

/** Go writes these as escapes, so that JSON may stand in HTML. */
const escaped = (json: string) =>
  json.replaceAll(/[<>&\u2028\u2029]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);

export function fingerprintOf(
  source: CorefileSource,
): { readonly hash: string } | { readonly error: string } {
  try {
    const blocks = readServerBlocks(source, null).map(({ keys, plugins }) => ({
      Keys: keys,
      Tokens: Object.fromEntries(
        [...plugins]
          .sort(([a], [b]) => (a < b ? -1 : 1))
          .map(([name, words]) => [
            name,
            words.map(({ file, line, text }) => ({
              File: file === source.file ? '' : file,
              Line: line,
              Text: text,
            })),
          ]),
      ),
    }));
    const digest = sha512(utf8Bytes(escaped(JSON.stringify(blocks))));
    return { hash: [...digest].map((byte) => byte.toString(16).padStart(2, '0')).join('') };
  } catch (error) {
    if (error instanceof CorefileError) return { error: error.message };
    throw error;
  }
}
