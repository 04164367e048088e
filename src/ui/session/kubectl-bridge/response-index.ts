/** Indexes the trace's responses to external clients by request. */
import type { NoteEvent } from '../../../protocol/trace.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

const NONE: readonly NoteEvent[] = [];

/** Which messages the trace has for clients outside, by request, in their order. Reads every note once, until the trace is cut. */
export class ResponseIndex {
  private readonly trace: TraceWindow;
  private readonly found = new Map<number, NoteEvent[]>();
  private place = 0;
  private cuts = -1;

  constructor(trace: TraceWindow) {
    this.trace = trace;
  }

  /** Reads on. Nothing that was handed out before `sinceUs` is wanted. */
  read(sinceUs: number): void {
    const { notes, cuts } = this.trace;
    if (cuts !== this.cuts) {
      this.cuts = cuts;
      this.found.clear();
      this.place = countUpTo(notes, sinceUs - 1, (note) => note.atUs);
    }
    for (; this.place < notes.length; this.place += 1) {
      const note = notes[this.place] as NoteEvent;
      if (note.code !== 'outside.answer') continue;
      const request = Number(note.params['request']);
      const list = this.found.get(request);
      if (list === undefined) this.found.set(request, [note]);
      else list.push(note);
    }
  }

  of(request: number): readonly NoteEvent[] {
    return this.found.get(request) ?? NONE;
  }
}
