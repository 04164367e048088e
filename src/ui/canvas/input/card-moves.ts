/** Reads and writes the card positions that sessions and links store. */
import {
  type CardOffsets,
  isOffsetFree,
  nearestFreeOffset,
  type PlacedCards,
} from '../../diagram/card-offsets.ts';
import { type Point, point } from '../../diagram/geometry.ts';
import type { CardMoves } from '../../storage/card-arrangement.ts';
import { isNodeCard } from '../../cluster-model/components/topology.ts';

/** Nodes in a grid share their wires, so a drag on them pans. */
export const canMove = ({ cards, nodesFrame }: PlacedCards, id: string): boolean =>
  cards.has(id) && (nodesFrame === null || !isNodeCard(id));

/** Links have positions for each depth of the map. The scene writes the first, and reads any of them. */
const keysOf = (id: string): readonly [string, ...string[]] => [`parts ${id}`, `story ${id}`, `wire ${id}`];

/** An offset that was free on the map may not be in the scene, and then goes to the nearest free place. */
export function offsetsOf(given: PlacedCards, moves: CardMoves): CardOffsets {
  const offsets = new Map<string, Point>();
  for (const id of given.cards.keys()) {
    const move = keysOf(id)
      .map((key) => moves[key])
      .find((one) => one !== undefined);
    if (move !== undefined && canMove(given, id)) offsets.set(id, point(...move));
  }
  for (const [id, offset] of offsets)
    if (!isOffsetFree(given, offsets, id, offset))
      offsets.set(id, nearestFreeOffset(given, offsets, id, offset));
  return offsets;
}

export function withMove(moves: CardMoves, id: string, { x, y }: Point): CardMoves {
  const keys = keysOf(id);
  const others = Object.fromEntries(Object.entries(moves).filter(([key]) => !keys.includes(key)));
  return x === 0 && y === 0 ? others : { ...others, [keys[0]]: [x, y] };
}
