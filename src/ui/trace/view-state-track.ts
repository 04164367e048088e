/** The history of one part's view state. Each state is built only when it is read. */
import { type ChangeAt, ChangeLog, changesIn, type ChangeChunk } from '../../base/encoding/change-log.ts';
import type { ViewState } from '../../protocol/view-state.ts';
import type { ViewStateAt } from '../../protocol/update.ts';
import { countUpTo, lastUpTo } from './sorted-index.ts';
import { ViewStateRun } from './view-state-run.ts';

/** Old pieces stay unpacked, because React renders forever unless the same instant gives the same object. */
const OPEN_MAX = 16;

const timeOfChange = (change: ChangeAt) => change[0];
const timeOfPiece = (piece: ChangeChunk) => piece.atUs;

/** A part's view state changes dozens of times a second, and few of those states are ever shown. */
export class ViewStateTrack {
  readonly #log = new ChangeLog();
  #newest = new ViewStateRun(this.#log.loose);
  readonly #open = new Map<ChangeChunk, ViewStateRun>();

  get isEmpty(): boolean {
    return this.#log.length === 0;
  }

  add(atUs: number, json: string): void {
    this.#log.loose.push([atUs, json]);
  }

  /** Replaces the loose changes since the previous piece. */
  addPiece(piece: ChangeChunk): void {
    this.#log.pieces.push(piece);
    this.#log.loose = [];
    this.#newest = new ViewStateRun(this.#log.loose);
  }

  /** The view state at an instant. It is the same object for as long as it is shown. */
  at(us: number): ViewState | undefined {
    const isOld = (this.#log.loose[0]?.[0] ?? Number.POSITIVE_INFINITY) > us;
    const piece = isOld ? lastUpTo(this.#log.pieces, us, timeOfPiece) : undefined;
    const run = piece === undefined ? this.#newest : this.#opened(piece);
    const count = countUpTo(run.changes, us, timeOfChange);
    return count === 0 ? undefined : run.stateAt(count - 1);
  }

  /** The first state that passes `isSo` after one that did not. It may miss a turn that ends within a piece. */
  firstTurn(isSo: (viewState: ViewState) => boolean): ViewStateAt | undefined {
    let before: ViewStateRun | undefined;
    for (const run of this.#runs()) {
      const isFirstSo = isSo(run.stateAt(0));
      if (isFirstSo && before !== undefined) return firstIn(before, isSo) ?? run.entryAt(0);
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
        yield run.entryAt(place);
    }
  }

  /** Forgets everything at or after `us`. */
  cut(us: number): void {
    this.#log.cut(us);
    const { loose } = this.#log;
    const isPrefix = loose[0] === this.#newest.changes[0];
    this.#newest = isPrefix ? this.#newest.shortenedTo(loose) : new ViewStateRun(loose);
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

  *#runs(): Generator<ViewStateRun> {
    for (const piece of this.#log.pieces) yield runOf(piece);
    if (this.#log.loose.length > 0) yield this.#newest;
  }

  #opened(piece: ChangeChunk): ViewStateRun {
    let run = this.#open.get(piece);
    if (run !== undefined) return run;
    this.#open.set(piece, (run = runOf(piece)));
    if (this.#open.size > OPEN_MAX) this.#open.delete(this.#open.keys().next().value as ChangeChunk);
    return run;
  }
}

const runOf = (piece: ChangeChunk): ViewStateRun => new ViewStateRun(changesIn(piece));

function firstIn(run: ViewStateRun, isSo: (viewState: ViewState) => boolean): ViewStateAt | undefined {
  const index = run.changes.findIndex((_, i) => isSo(run.stateAt(i)));
  return index < 0 ? undefined : run.entryAt(index);
}
