/** Moves cards by dragging, by keys and by the move pad. */
import { useReactFlow } from '@xyflow/react';
import { type RefObject, useEffect, useMemo, useState } from 'react';
import {
  type CardOffsets,
  nearestFreeOffset,
  nudgedOffset,
  offsetBy,
  ZERO_OFFSET,
} from '../../../diagram/card-offsets.ts';
import { type Point, point } from '../../../diagram/geometry.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import { canMove, type ClusterLayout, withOffsets } from '../layout.ts';
import { offsetsOf, withMove } from '../model/card-moves.ts';
import { type CardMover, DIRECTION_OF_COMMAND, enclosingCard, listenForMoves } from './move-cards.ts';

interface MovedLayout {
  /** With the card that is being dragged. */
  readonly layout: ClusterLayout;
  /** Without it, so that the camera does not chase it. */
  readonly settled: ClusterLayout;
  readonly hasMoves: boolean;
}

export function useCardMoves(
  given: ClusterLayout,
  root: RefObject<HTMLElement | null>,
  isEnabled: boolean,
): MovedLayout {
  const session = useSession();
  const flow = useReactFlow();
  const moves = useSessionState((state) => state.arrangement.moves);
  const [held, setHeld] = useState<readonly [string, Point] | null>(null);
  useEffect(() => {
    const element = root.current;
    if (element === null || !isEnabled) return undefined;
    const offsets = (): CardOffsets => offsetsOf(given, session.state.arrangement.moves);
    const draggedTo = (id: string, { x, y }: Point): Point =>
      offsetBy(
        offsets().get(id) ?? ZERO_OFFSET,
        point(Math.round(x / flow.getZoom()), Math.round(y / flow.getZoom())),
      );
    const put = (id: string, offset: Point) =>
      session.arrange(withMove(session.state.arrangement.moves, id, offset));
    const mover: CardMover = {
      canMove: (id) => canMove(given, id),
      hold: (now) => setHeld(now && [now.id, draggedTo(now.id, now.by)]),
      drop: (id, by) => put(id, nearestFreeOffset(given, offsets(), id, draggedTo(id, by))),
      nudge: (id, direction) => put(id, nudgedOffset(given, offsets(), id, direction)),
    };
    const stopPointer = listenForMoves(element, mover);
    const stopPad = session.onView((command) => {
      const direction = typeof command === 'string' ? DIRECTION_OF_COMMAND[command] : undefined;
      const id = enclosingCard(element.querySelector('[data-card] [aria-pressed="true"]'));
      if (direction !== undefined && id !== undefined && mover.canMove(id)) mover.nudge(id, direction);
    });
    return () => {
      stopPointer();
      stopPad();
      setHeld(null);
    };
  }, [given, root, isEnabled, session, flow]);
  const offsets = useMemo(() => offsetsOf(given, moves), [given, moves]);
  const settled = useMemo(() => withOffsets(given, offsets), [given, offsets]);
  const layout = useMemo(
    () => (held ? withOffsets(given, new Map([...offsets, held])) : settled),
    [given, offsets, held, settled],
  );
  return { layout, settled, hasMoves: offsets.size > 0 };
}
