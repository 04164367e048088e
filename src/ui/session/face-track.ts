import { type ChangeAt, ChangeLog, changesIn, type Piece } from '../../base/change-log.ts';
import { afterJsonChange, type JsonChange } from '../../base/json-change.ts';
import type { Face } from '../../protocol/face.ts';
import type { FaceAt } from '../../protocol/update.ts';
import { countUpTo, lastUpTo } from './sorted-index.ts';

/** Old pieces that stay open: whoever asks for the same instant again must get the same object, or React would never come to rest. */
const OPEN_MAX = 16;

const timeOfChange = (change: ChangeAt) => change[0];
const timeOfPiece = (piece: Piece) => piece.atUs;

/** Changes of which the first is whole, and the faces that they make, as far as somebody has asked. */
interface Run {
  readonly changes: readonly ChangeAt[];
  readonly faces: Face[];
}

/** How one part looked, from the first instant on. Faces change dozens of times a second and few are ever looked at: each is made when it is asked for. */
export class FaceTrack {
  private readonly log = new ChangeLog();
  private newest: Run = { changes: this.log.loose, faces: [] };
  private readonly open = new Map<Piece, Run>();

  get isEmpty(): boolean {
    return this.log.length === 0;
  }

  add(atUs: number, change: JsonChange): void {
    this.log.loose.push([atUs, change]);
  }

  /** Takes the place of the changes that came one by one since the piece before it. */
  addPiece(piece: Piece): void {
    this.log.pieces.push(piece);
    this.log.loose = [];
    this.newest = { changes: this.log.loose, faces: [] };
  }

  /** The face at an instant; the same object for as long as it is shown. */
  at(us: number): Face | undefined {
    const isOld = (this.log.loose[0]?.[0] ?? Number.POSITIVE_INFINITY) > us;
    const piece = isOld ? lastUpTo(this.log.pieces, us, timeOfPiece) : undefined;
    const run = piece === undefined ? this.newest : this.opened(piece);
    const count = countUpTo(run.changes, us, timeOfChange);
    return count === 0 ? undefined : faceIn(run, count - 1).face;
  }

  /** The first face that is so while the one before it was not. What comes and goes within a piece may be passed over. */
  firstTurn(isSo: (face: Face) => boolean): FaceAt | undefined {
    let before: Run | undefined;
    for (const run of this.runs()) {
      const isFirstSo = isSo(faceIn(run, 0).face);
      if (isFirstSo && before !== undefined) return firstIn(before, isSo) ?? faceIn(run, 0);
      before = isFirstSo ? undefined : run;
    }
    return before && firstIn(before, isSo);
  }

  /** Forgets everything at or after `us`. */
  cut(us: number): void {
    const { changes, faces } = this.newest;
    this.log.cut(us);
    const { loose, pieces } = this.log;
    this.newest = { changes: loose, faces: loose[0] === changes[0] ? faces.slice(0, loose.length) : [] };
    for (const piece of this.open.keys()) if (!pieces.includes(piece)) this.open.delete(piece);
  }

  private *runs(): Generator<Run> {
    for (const piece of this.log.pieces) yield runOf(piece);
    if (this.log.loose.length > 0) yield this.newest;
  }

  private opened(piece: Piece): Run {
    let run = this.open.get(piece);
    if (run !== undefined) return run;
    this.open.set(piece, (run = runOf(piece)));
    if (this.open.size > OPEN_MAX) this.open.delete(this.open.keys().next().value as Piece);
    return run;
  }
}

const runOf = (piece: Piece): Run => ({ changes: changesIn(piece), faces: [] });

function faceIn({ changes, faces }: Run, place: number): FaceAt {
  while (faces.length <= place)
    faces.push(afterJsonChange(faces.at(-1), (changes[faces.length] as ChangeAt)[1]) as Face);
  return { atUs: (changes[place] as ChangeAt)[0], face: faces[place] as Face };
}

function firstIn(run: Run, isSo: (face: Face) => boolean): FaceAt | undefined {
  return run.changes.map((_, place) => faceIn(run, place)).find(({ face }) => isSo(face));
}
