/** The compressed history of each part's view state on one branch. */
import { ChangeLog } from '../../base/encoding/change-log.ts';
import { jsonChange } from '../../base/encoding/json-change.ts';
import type { ViewState } from '../../protocol/view-state.ts';
import type { PartId } from '../../protocol/ids.ts';
import type { ViewStateChangeAt, ViewStateChunk } from '../../protocol/update.ts';

interface Drawn {
  readonly log: ChangeLog;
  /** Undefined: the next one is told whole. */
  last: ViewState | undefined;
  /** How many changes the page has. */
  told: number;
  /** When the part left the world. */
  leftAtUs?: number | undefined;
}

/** How each part of one branch has looked. Of all that is kept for a branch this would take the most room: it is packed here, once, and the page gets the pieces. */
export class ViewStateLogs {
  private readonly parts = new Map<PartId, Drawn>();

  add(part: PartId, atUs: number, viewState: ViewState): void {
    let drawn = this.parts.get(part);
    if (drawn === undefined)
      this.parts.set(part, (drawn = { log: new ChangeLog(), last: undefined, told: 0 }));
    const change = drawn.last === undefined ? { set: viewState } : jsonChange(drawn.last, viewState);
    drawn.last = viewState;
    drawn.leftAtUs = undefined;
    if (change !== undefined) drawn.log.add(atUs, change, viewState);
  }

  /** A part has left the world. */
  end(part: PartId, atUs: number): void {
    const drawn = this.parts.get(part);
    if (drawn === undefined) return;
    drawn.last = undefined;
    drawn.leftAtUs ??= atUs;
  }

  /** Drops what is not needed to show `us` and later. */
  dropBefore(us: number): void {
    for (const [part, drawn] of this.parts) {
      if ((drawn.leftAtUs ?? us) < us) this.parts.delete(part);
      else drawn.told -= drawn.log.dropBefore(us);
    }
  }

  /** Forgets what lies behind `atUs`. */
  rewind(atUs: number): void {
    for (const drawn of this.parts.values()) {
      drawn.log.cut(atUs + 1);
      if ((drawn.leftAtUs ?? 0) > atUs) drawn.leftAtUs = undefined;
      drawn.last = undefined;
      drawn.told = Math.min(drawn.told, drawn.log.length);
    }
  }

  /** Logs of their own, of which nothing was told. */
  fork(): ViewStateLogs {
    const copy = new ViewStateLogs();
    for (const [part, { log, leftAtUs }] of this.parts)
      copy.parts.set(part, { log: log.fork(), last: undefined, told: 0, leftAtUs });
    return copy;
  }

  again(): void {
    for (const drawn of this.parts.values()) drawn.told = 0;
  }

  /** What was not told yet. */
  take(): {
    readonly viewStatePieces: readonly ViewStateChunk[];
    readonly viewStates: readonly ViewStateChangeAt[];
  } {
    const viewStatePieces: ViewStateChunk[] = [];
    const viewStates: ViewStateChangeAt[] = [];
    for (const [part, drawn] of this.parts) {
      if (drawn.told === drawn.log.length) continue;
      const { pieces, loose } = drawn.log.from(drawn.told);
      for (const piece of pieces) viewStatePieces.push({ part, piece });
      for (const [atUs, json] of loose) viewStates.push({ atUs, part, json });
      drawn.told = drawn.log.length;
    }
    return { viewStatePieces, viewStates };
  }
}
