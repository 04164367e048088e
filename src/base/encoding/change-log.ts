import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import type { JsonChange } from './json-change.ts';

/** Changes that are packed together: few enough to be unpacked between two frames. */
const PIECE_LENGTH = 256;

export type ChangeAt = readonly [atUs: number, change: JsonChange];

/** Changes as compressed JSON. The first, at `atUs`, is whole: a piece is read without those before it. */
export interface ChangeChunk {
  readonly atUs: number;
  readonly packed: Uint8Array;
}

export function changesIn({ packed }: ChangeChunk): ChangeAt[] {
  return JSON.parse(strFromU8(inflateSync(packed))) as ChangeAt[];
}

function pieceOf(changes: readonly ChangeAt[]): ChangeChunk {
  // Left to itself it takes two megabytes for its table at every call, and finds no more with them.
  const packed = deflateSync(strToU8(JSON.stringify(changes)), { level: 1, mem: 2 });
  return { atUs: (changes[0] as ChangeAt)[0], packed };
}

/** What became of one JSON value, by time; all but the newest changes are packed. A field that is undefined counts as absent. */
export class ChangeLog {
  pieces: ChangeChunk[] = [];
  /** What comes behind the pieces. */
  loose: ChangeAt[] = [];

  get length(): number {
    return this.pieces.length * PIECE_LENGTH + this.loose.length;
  }

  /** The value is `after` now, by this change. */
  add(atUs: number, change: JsonChange, after: unknown): void {
    this.loose.push([atUs, this.loose.length === 0 ? { set: after } : change]);
    if (this.loose.length < PIECE_LENGTH) return;
    this.pieces.push(pieceOf(this.loose));
    this.loose = [];
  }

  /** What a reader lacks who has the first `count` changes. A piece takes the place of all that is loose with him. */
  from(count: number): { readonly pieces: readonly ChangeChunk[]; readonly loose: readonly ChangeAt[] } {
    return {
      pieces: this.pieces.slice(Math.floor(count / PIECE_LENGTH)),
      loose: this.loose.slice(Math.max(0, count - this.pieces.length * PIECE_LENGTH)),
    };
  }

  /** Forgets everything at or after `us`. */
  cut(us: number): void {
    if ((this.loose[0]?.[0] ?? us) >= us) {
      this.pieces.length = this.pieces.findLastIndex(({ atUs }) => atUs < us) + 1;
      const last = this.pieces.at(-1);
      const changes = last === undefined ? [] : changesIn(last);
      const isTorn = changes.some(([atUs]) => atUs >= us);
      if (isTorn) this.pieces.pop();
      this.loose = isTorn ? changes : [];
    }
    this.loose = this.loose.filter(([atUs]) => atUs < us);
  }

  /** Drops the pieces that end before `us`, and returns how many changes they held. */
  dropBefore(us: number): number {
    const isLooseOld = (this.loose[0]?.[0] ?? us) < us;
    const count = isLooseOld ? this.pieces.length : this.pieces.findLastIndex(({ atUs }) => atUs < us);
    return this.pieces.splice(0, Math.max(0, count)).length * PIECE_LENGTH;
  }

  /** A log of its own with the same changes. */
  fork(): ChangeLog {
    const copy = new ChangeLog();
    copy.pieces = this.pieces.slice();
    copy.loose = this.loose.slice();
    return copy;
  }
}
