/** Card positions that the user changed on the map, and their order in the undo history. */

/** How far cards of the map stand from their given places, in px of the picture, by `<map> <card>`. The engine knows nothing of it. */
export type CardMoves = Readonly<Record<string, readonly [right: number, down: number]>>;

/** What undo or redo leads to: other places, or (null) a step of the engine's. */
type UndoEntry = CardMoves | null;

/** Where the reader put the cards, and how that lies in order with what was done to the cluster. The latest turn stands last. */
export interface CardArrangement {
  readonly moves: CardMoves;
  readonly done: readonly UndoEntry[];
  readonly undone: readonly UndoEntry[];
}

export const DEFAULT_ARRANGEMENT: CardArrangement = { moves: {}, done: [], undone: [] };

export const hasMoves = ({ moves }: CardArrangement = DEFAULT_ARRANGEMENT): boolean =>
  Object.keys(moves).length > 0;

export const containsMove = (turns: readonly UndoEntry[]): boolean => turns.some((turn) => turn !== null);

/** After a move. The engine has not heard of it, and can still redo its own steps. */
export const afterCardMove = (before: CardArrangement, moves: CardMoves): CardArrangement => ({
  moves,
  done: [...before.done, before.moves],
  undone: before.undone.filter((turn) => turn === null),
});

/** After a step that the engine can undo. Before the first move there is no order to keep. */
export function afterEngineStep(before: CardArrangement): CardArrangement {
  if (before.done.length + before.undone.length === 0) return before;
  return { ...before, done: before.done.length === 0 ? [] : [...before.done, null], undone: [] };
}

/**
 * After undo (`from` what is done) or redo; `isMove` is false where it is the engine's turn. Steps that the engine cannot take (`engineCan`), as on
 * another branch than theirs, do not stand in the way of the moves behind them.
 */
export function afterUndoRedo(
  before: CardArrangement,
  from: 'done' | 'undone',
  engineCan: boolean,
): { readonly after: CardArrangement; readonly isMove: boolean } {
  const turns = before[from];
  const at = engineCan ? turns.length - 1 : turns.findLastIndex((turn) => turn !== null);
  const turn = turns[at] ?? null;
  if (turn === null && !engineCan) return { after: before, isMove: false };
  const to = from === 'done' ? 'undone' : 'done';
  const after = {
    ...before,
    moves: turn ?? before.moves,
    [from]: turns.filter((_, index) => index !== at),
    [to]: [...before[to], turn === null ? null : before.moves],
  };
  const isOrdered = containsMove(after.done) || containsMove(after.undone);
  return { after: isOrdered ? after : before, isMove: turn !== null };
}
