/** What the JSON and YAML readers share. Each parses a list one item at a time, so no text is held whole. */
import { LIMITS } from '../../base/limits.ts';
import { text } from '../texts.ts';
import { SnapshotError } from './error.ts';

export interface DocumentSink {
  item(value: unknown, line: number): void;
  /** Comes after its items, and without them. */
  document(value: unknown, line: number): void;
}

export function checkLength(length: number, line: number): void {
  if (length > LIMITS.snapshotObjectInBytes)
    throw new SnapshotError(
      text('snapshot.error.largeObject', { size: LIMITS.snapshotObjectInBytes / 2 ** 20 }),
      line,
    );
}
