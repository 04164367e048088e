import type { NoteEvent } from '../../protocol/trace.ts';
import type { Write } from '../cluster-model/objects/writes.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

/** An action, and the writes that follow from it until its story ends. */
export interface Episode {
  readonly trace: TraceWindow;
  readonly action: NoteEvent;
  readonly untilUs: number;
  readonly writes: readonly Write[];
}
