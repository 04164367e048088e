/** The error for a link or file that cannot be opened. */
import type { Text } from '../../../protocol/text.ts';

/** An address or a file that cannot be opened: why, in the reader's words, and as much of what it holds as could be read. */
export class UnreadableLinkError extends Error {
  readonly text: Text;
  readonly log: string;

  constructor(text: Text, log = '') {
    super(text.code);
    this.text = text;
    this.log = log;
  }
}
