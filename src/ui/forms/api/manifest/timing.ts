/** The order of the motion: the command, the write, each field, and then the Pods. */
import { spanOf } from '../../../shapes/timing.ts';
import type { ManifestView } from './read-view.ts';

type Span = readonly [from: number, to: number];

export function spansOf({ fields }: ManifestView): {
  readonly send: Span;
  readonly store: Span;
  readonly field: (index: number) => Span;
  readonly pods: Span;
} {
  const count = fields.length + 3;
  return {
    send: spanOf(0, count),
    store: spanOf(1, count),
    field: (index) => spanOf(index + 2, count),
    pods: spanOf(count - 1, count),
  };
}
