import type { Text } from '../../protocol/text.ts';

/** Why a snapshot cannot be read. It never quotes a value, which could be a secret. */
export class SnapshotError extends Error {
  readonly text: Text;
  /** Set on the way up by whoever knows them. */
  file = '';
  line: number | undefined;

  constructor(text: Text, line?: number) {
    super(text.code);
    this.text = text;
    this.line = line;
  }

  /** `cluster.json:12`, or empty. */
  get place(): string {
    return [this.file, this.line].filter(Boolean).join(':');
  }
}
