/** The history of one part's view state. Each state is built only when it is read. */
import { type ChangeAt, ChangeLog, changesIn, type ChangeChunk } from '../../base/encoding/change-log.ts';
import { applyJsonChange, type JsonChange } from '../../base/encoding/json-change.ts';
import type { ViewState } from '../../protocol/view-state.ts';
import type { ViewStateAt } from '../../protocol/update.ts';
import { countUpTo, lastUpTo } from './sorted-index.ts';

/** Old pieces that stay open: whoever asks for the same instant again must get the same object, or React would never come to rest. */
const OPEN_MAX = 16;

const timeOfChange = (change: ChangeAt) => change[0];
const timeOfPiece = (piece: ChangeChunk) => piece.atUs;

/** Changes of which the first is whole, and the faces that they make, as far as somebody has asked. */
interface Run {
  readonly changes: readonly ChangeAt[];
  readonly viewStates: ViewState[];
}

/** How one part looked, from the first instant on. Faces change dozens of times a second and few are ever looked at: each is made when it is asked for. */
export class ViewStateTrack {
  readonly #log = new ChangeLog();
  #newest: Run = { changes: this.#log.loose, viewStates: [] };
  readonly #open = new Map<ChangeChunk, Run>();

  get isEmpty(): boolean {
    return this.#log.length === 0;
  }

  add(atUs: number, change: JsonChange): void {
    this.#log.loose.push([atUs, change]);
  }

  /** Takes the place of the changes that came one by one since the piece before it. */
  addPiece(piece: ChangeChunk): void {
    this.#log.pieces.push(piece);
    this.#log.loose = [];
    this.#newest = { changes: this.#log.loose, viewStates: [] };
  }

  /** The face at an instant; the same object for as long as it is shown. */
  at(us: number): ViewState | undefined {
    const isOld = (this.#log.loose[0]?.[0] ?? Number.POSITIVE_INFINITY) > us;
    const piece = isOld ? lastUpTo(this.#log.pieces, us, timeOfPiece) : undefined;
    const run = piece === undefined ? this.#newest : this.#opened(piece);
    const count = countUpTo(run.changes, us, timeOfChange);
    return count === 0 ? undefined : viewStateIn(run, count - 1).viewState;
  }

  /** The first face that is so while the one before it was not. What comes and goes within a piece may be passed over. */
  firstTurn(isSo: (viewState: ViewState) => boolean): ViewStateAt | undefined {
    let before: Run | undefined;
    for (const run of this.#runs()) {
      const isFirstSo = isSo(viewStateIn(run, 0).viewState);
      if (isFirstSo && before !== undefined) return firstIn(before, isSo) ?? viewStateIn(run, 0);
      before = isFirstSo ? undefined : run;
    }
    return before && firstIn(before, isSo);
  }

  /** Every view state at or after `us`, oldest first. */
  *from(us: number): Generator<ViewStateAt> {
    const { pieces } = this.#log;
    // Chunks are not kept open here, because that would evict the ones that are on screen.
    for (let i = Math.max(0, countUpTo(pieces, us - 1, timeOfPiece) - 1); i <= pieces.length; i += 1) {
      const piece = pieces[i];
      const run = piece === undefined ? this.#newest : runOf(piece);
      for (let place = countUpTo(run.changes, us - 1, timeOfChange); place < run.changes.length; place += 1)
        yield viewStateIn(run, place);
    }
  }

  /** Forgets everything at or after `us`. */
  cut(us: number): void {
    const { changes, viewStates } = this.#newest;
    this.#log.cut(us);
    const { loose } = this.#log;
    this.#newest = {
      changes: loose,
      viewStates: loose[0] === changes[0] ? viewStates.slice(0, loose.length) : [],
    };
    this.#closeDropped();
  }

  /** Drops what is not needed to show `us` and later. */
  dropBefore(us: number): void {
    this.#log.dropBefore(us);
    this.#closeDropped();
  }

  #closeDropped(): void {
    for (const piece of this.#open.keys()) if (!this.#log.pieces.includes(piece)) this.#open.delete(piece);
  }

  *#runs(): Generator<Run> {
    for (const piece of this.#log.pieces) yield runOf(piece);
    if (this.#log.loose.length > 0) yield this.#newest;
  }

  #opened(piece: ChangeChunk): Run {
    let run = this.#open.get(piece);
    if (run !== undefined) return run;
    this.#open.set(piece, (run = runOf(piece)));
    if (this.#open.size > OPEN_MAX) this.#open.delete(this.#open.keys().next().value as ChangeChunk);
    return run;
  }
}

const runOf = (piece: ChangeChunk): Run => ({ changes: changesIn(piece), viewStates: [] });

function viewStateIn({ changes, viewStates }: Run, place: number): ViewStateAt {
  while (viewStates.length <= place)
    viewStates.push(
      applyJsonChange(viewStates.at(-1), (changes[viewStates.length] as ChangeAt)[1]) as ViewState,
    );
  return { atUs: (changes[place] as ChangeAt)[0], viewState: viewStates[place] as ViewState };
}

function firstIn(run: Run, isSo: (viewState: ViewState) => boolean): ViewStateAt | undefined {
  return run.changes.map((_, place) => viewStateIn(run, place)).find(({ viewState }) => isSo(viewState));
}
