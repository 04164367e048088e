/** Moves cards by dragging, by keys and by the move pad. */
import { useReactFlow } from '@xyflow/react';
import { type RefObject, useEffect, useMemo, useRef, useState } from 'react';
import {
  type CardOffsets,
  nearestFreeOffset,
  nudgedOffset,
  offsetBy,
  type PlacedCards,
  ZERO_OFFSET,
} from '../../diagram/card-offsets.ts';
import { type Point, point } from '../../diagram/geometry.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { canMove, offsetsOf, withMove } from './card-moves.ts';
import { type CardMover, DIRECTION_OF_COMMAND, enclosingCard, listenForMoves } from './move-cards.ts';

interface Moves {
  /** With the card that is being dragged. */
  readonly offsets: CardOffsets;
  /** Without it, so that the camera does not chase it. */
  readonly settled: CardOffsets;
}

export function useCardMoves(
  given: PlacedCards,
  root: RefObject<HTMLElement | null>,
  isEnabled: boolean,
  detailZoom: number,
): Moves {
  const session = useSession();
  const flow = useReactFlow();
  const moves = useSessionState((state) => state.arrangement.moves);
  const [held, setHeld] = useState<readonly [string, Point] | null>(null);
  // The cards can change during a drag, which must not end it.
  const latest = useRef(given);
  useEffect(() => {
    latest.current = given;
  });
  useEffect(() => {
    const element = root.current;
    if (element === null || !isEnabled) return undefined;
    const offsets = (): CardOffsets => offsetsOf(latest.current, session.state.arrangement.moves);
    const draggedTo = (id: string, { x, y }: Point): Point =>
      offsetBy(
        offsets().get(id) ?? ZERO_OFFSET,
        point(Math.round(x / flow.getZoom()), Math.round(y / flow.getZoom())),
      );
    const put = (id: string, offset: Point) =>
      session.arrange(withMove(session.state.arrangement.moves, id, offset));
    const mover: CardMover = {
      canMove: (id) => canMove(latest.current, id),
      hold: (now) => setHeld(now && [now.id, draggedTo(now.id, now.by)]),
      drop: (id, by) => put(id, nearestFreeOffset(latest.current, offsets(), id, draggedTo(id, by))),
      nudge: (id, direction) => put(id, nudgedOffset(latest.current, offsets(), id, direction)),
    };
    const stopPointer = listenForMoves(element, mover);
    const stopPad = session.onView((command) => {
      const direction = DIRECTION_OF_COMMAND[command];
      const id = enclosingCard(element.querySelector('[data-card] [aria-pressed="true"]'));
      if (direction !== undefined && id !== undefined && mover.canMove(id)) mover.nudge(id, direction);
    });
    return () => {
      stopPointer();
      stopPad();
      setHeld(null);
    };
  }, [root, isEnabled, session, flow]);
  const settled = useMemo(() => offsetsOf(given, moves), [given, moves]);
  const offsets = useMemo(
    () =>
      new Map(
        [...settled, ...(held ? [held] : [])].map(([id, { x, y }]) => [
          id,
          point(x * detailZoom, y * detailZoom),
        ]),
      ),
    [settled, held, detailZoom],
  );
  return { offsets, settled };
}
