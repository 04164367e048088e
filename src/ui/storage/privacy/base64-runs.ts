/** Finds text that is written in base64, as in a Secret's manifest. */
import { decodeBase64, encodeBase64 } from '../../../base/encoding/base64.ts';

const DIGIT = '[A-Za-z0-9+/]';
const BREAK = String.raw`(?:\s|\\[nr])+`;
/** `base64` and openssl wrap their lines after 76 and 64 digits. */
const WRAPPED = `(?:(?:${DIGIT}{76}|${DIGIT}{64})${BREAK})+${DIGIT}+={0,2}(?![\\w+/=.:-])`;
const RUN = new RegExp(`(?<!${DIGIT})(?:${WRAPPED}|${DIGIT}{2,}={0,2})`, 'g');
const KEY_BEFORE = /([\w.-]+)\\*["']?: *\\*["']?$/;
const KEY_LENGTH_MAX = 100;

export const isPrintable = (text: string): boolean => !/(?![\t\n\r])[\p{Cc}\p{Cs}\ufffd]/u.test(text);

/** Undefined unless the digits are base64 of readable text. */
export function decodedText(run: string): string | undefined {
  const digits = run.replaceAll(new RegExp(BREAK, 'g'), '');
  const text = digits.length % 4 === 0 ? decodeBase64(digits) : undefined;
  return text && isPrintable(text) ? text : undefined;
}

/** `change` gets each decoded text, with the field that holds it if there is one. */
export function mapBase64(text: string, change: (decoded: string, key?: string) => string): string {
  return text.replaceAll(RUN, (run: string, at: number) => {
    const decoded = decodedText(run);
    if (decoded === undefined) {
      // The last line may belong to what follows, such as the end of a here-document.
      const [, head = '', last = ''] = /^(.*\S)(\s+\S+)$/s.exec(run) ?? [];
      return head === '' ? run : mapBase64(head, change) + mapBase64(last, change);
    }
    const changed = change(decoded, KEY_BEFORE.exec(text.slice(Math.max(0, at - KEY_LENGTH_MAX), at))?.[1]);
    return changed === decoded ? run : encodeBase64(changed);
  });
}

/** A text, followed by everything that it encodes. */
export function withDecoded(text: string): string {
  const texts = [text];
  mapBase64(text, (decoded) => {
    texts.push(withDecoded(decoded));
    return decoded;
  });
  return texts.join('\n');
}
