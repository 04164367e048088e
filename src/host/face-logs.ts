import { ChangeLog } from '../base/change-log.ts';
import { jsonChange } from '../base/json-change.ts';
import type { Face } from '../protocol/face.ts';
import type { PartId } from '../protocol/ids.ts';
import type { FaceChangeAt, FacePiece } from '../protocol/update.ts';

interface Drawn {
  readonly log: ChangeLog;
  /** Undefined: the next one is told whole. */
  last: Face | undefined;
  /** How many changes the page has. */
  told: number;
}

/** How each part of one branch has looked. Of all that is kept for a branch this would take the most room: it is packed here, once, and the page gets the pieces. */
export class FaceLogs {
  private readonly parts = new Map<PartId, Drawn>();

  add(part: PartId, atUs: number, face: Face): void {
    let drawn = this.parts.get(part);
    if (drawn === undefined)
      this.parts.set(part, (drawn = { log: new ChangeLog(), last: undefined, told: 0 }));
    const change = drawn.last === undefined ? { set: face } : jsonChange(drawn.last, face);
    drawn.last = face;
    if (change !== undefined) drawn.log.add(atUs, change, face);
  }

  /** A part has left the world. */
  end(part: PartId): void {
    const drawn = this.parts.get(part);
    if (drawn !== undefined) drawn.last = undefined;
  }

  /** Forgets what lies behind `atUs`. */
  rewind(atUs: number): void {
    for (const drawn of this.parts.values()) {
      drawn.log.cut(atUs + 1);
      drawn.last = undefined;
      drawn.told = Math.min(drawn.told, drawn.log.length);
    }
  }

  /** Logs of their own, of which nothing was told. */
  fork(): FaceLogs {
    const copy = new FaceLogs();
    for (const [part, { log }] of this.parts)
      copy.parts.set(part, { log: log.fork(), last: undefined, told: 0 });
    return copy;
  }

  again(): void {
    for (const drawn of this.parts.values()) drawn.told = 0;
  }

  /** What was not told yet. */
  take(): { readonly facePieces: readonly FacePiece[]; readonly faces: readonly FaceChangeAt[] } {
    const facePieces: FacePiece[] = [];
    const faces: FaceChangeAt[] = [];
    for (const [part, drawn] of this.parts) {
      if (drawn.told === drawn.log.length) continue;
      const { pieces, loose } = drawn.log.from(drawn.told);
      for (const piece of pieces) facePieces.push({ part, piece });
      for (const [atUs, change] of loose) faces.push({ atUs, part, change });
      drawn.told = drawn.log.length;
    }
    return { facePieces, faces };
  }
}
