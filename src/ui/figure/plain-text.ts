/** Prepares text that may come from a user for any of the formats. */
import { sanitizeTerminalText } from '../../base/encoding/terminal-text.ts';

/** XML forbids some of these, and the others change how the text around them is shown. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\p{Bidi_Control}\ufffe\uffff]/gu;

/** One line. Runs of spaces stay. */
export const plainText = (text: string): string =>
  sanitizeTerminalText(text)
    .replaceAll(/[\t\n\u2028\u2029]/g, ' ')
    .replaceAll(UNPRINTABLE, '');
