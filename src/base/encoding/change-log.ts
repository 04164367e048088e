import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import type { JsonChange } from './json-change.ts';

/** Changes per compressed piece: few enough to unpack between two frames. */
const PIECE_LENGTH = 256;

/** A `JsonChange` is kept as JSON text, which takes a fifth of the memory of its objects. */
export type ChangeAt = readonly [atUs: number, json: string];

/** Compressed changes. The first, at `atUs`, is the whole value, so a piece can be read on its own. */
export interface ChangeChunk {
  readonly atUs: number;
  readonly packed: Uint8Array;
}

export function changesIn({ packed }: ChangeChunk): ChangeAt[] {
  return strFromU8(inflateSync(packed))
    .split('\n')
    .map((line) => {
      const space = line.indexOf(' ');
      return [Number(line.slice(0, space)), line.slice(space + 1)];
    });
}

function pieceOf(changes: readonly ChangeAt[]): ChangeChunk {
  const lines = changes.map(([atUs, json]) => `${atUs} ${json}`).join('\n');
  // By default, each call allocates a 2 MB hash table, which does not compress this data any better.
  const packed = deflateSync(strToU8(lines), { level: 1, mem: 2 });
  return { atUs: (changes[0] as ChangeAt)[0], packed };
}

/** The history of one JSON value. All but the newest changes are compressed. Undefined fields count as absent. */
export class ChangeLog {
  pieces: ChangeChunk[] = [];
  /** The uncompressed changes after the last piece. */
  loose: ChangeAt[] = [];

  get length(): number {
    return this.pieces.length * PIECE_LENGTH + this.loose.length;
  }

  /** Records a change, and the value that results from it. */
  add(atUs: number, change: JsonChange, after: unknown): void {
    this.loose.push([atUs, JSON.stringify(this.loose.length === 0 ? { set: after } : change)]);
    if (this.loose.length < PIECE_LENGTH) return;
    this.pieces.push(pieceOf(this.loose));
    this.loose = [];
  }

  /** What a reader with the first `count` changes is missing. A piece replaces the reader's loose changes. */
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

  /** An independent copy. */
  fork(): ChangeLog {
    const copy = new ChangeLog();
    copy.pieces = this.pieces.slice();
    copy.loose = this.loose.slice();
    return copy;
  }
}
