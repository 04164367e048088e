import type { ChangeAt } from '../../base/encoding/change-log.ts';
import { applyJsonChange, type JsonChange } from '../../base/encoding/json-change.ts';
import type { ViewStateAt } from '../../protocol/update.ts';
import type { ViewState } from '../../protocol/view-state.ts';

/** One state in this many is kept, so that a step back applies only a few changes. */
const KEYFRAME_EVERY = 32;

/**
 * A sequence of changes that begins with a whole view state, and builds each state on demand. A state is the
 * same object for as long as anything holds it, which React needs. After that it can be garbage collected.
 */
export class ViewStateRun {
  /** The owner may append to it. */
  readonly changes: readonly ChangeAt[];
  #built: (WeakRef<ViewState> | undefined)[] = [];
  #keyframes: ViewState[] = [];
  /** Playback continues from the state that was read last. */
  #last: { readonly index: number; readonly viewState: ViewState } | undefined;

  constructor(changes: readonly ChangeAt[]) {
    this.changes = changes;
  }

  /** A run for a prefix of these changes, with the same state objects. */
  shortenedTo(prefix: readonly ChangeAt[]): ViewStateRun {
    const run = new ViewStateRun(prefix);
    run.#built = this.#built.slice(0, prefix.length);
    run.#keyframes = this.#keyframes.slice(0, Math.ceil(prefix.length / KEYFRAME_EVERY));
    return run;
  }

  stateAt(index: number): ViewState {
    if (this.#last?.index !== index) this.#last = { index, viewState: this.#build(index) };
    return this.#last.viewState;
  }

  entryAt(index: number): ViewStateAt {
    return { atUs: (this.changes[index] as ChangeAt)[0], viewState: this.stateAt(index) };
  }

  #build(index: number): ViewState {
    let from = index;
    while (from >= 0 && this.#built[from]?.deref() === undefined) from -= 1;
    let viewState = this.#built[from]?.deref() as ViewState;
    for (let i = from + 1; i <= index; i += 1) {
      const change = JSON.parse((this.changes[i] as ChangeAt)[1]) as JsonChange;
      viewState = applyJsonChange(viewState, change) as ViewState;
      const isKeyframe = i % KEYFRAME_EVERY === 0;
      if (isKeyframe) this.#keyframes[i / KEYFRAME_EVERY] = viewState;
      if (isKeyframe || i === index) this.#built[i] = new WeakRef(viewState);
    }
    return viewState;
  }
}
