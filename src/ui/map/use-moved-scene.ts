import { useReactFlow } from '@xyflow/react';
import { type RefObject, useEffect, useMemo, useState } from 'react';
import { useSession, useSessionState } from '../session/hooks.ts';
import { flowNodes } from './flow-model.ts';
import { boundsOf, movableCards, movedLayout, cardOffsetsOf, withCardOffset } from './graph/moved-cards.ts';
import { nearestFreeOffset, nudgedOffset, offsetBy, ZERO_OFFSET } from '../diagram/card-offsets.ts';
import { movedRoutes } from './graph/moved-routes.ts';
import type { Point } from './graph/path.ts';
import type { Rect } from './graph/rect.ts';
import {
  DIRECTION_OF_COMMAND,
  enclosingCard,
  type CardMover,
  listenForMoves,
} from '../scene/cluster/input/move-cards.ts';
import type { Scene } from './use-scene.ts';

export interface MovedScene {
  readonly scene: Scene;
  /** Of the cards where they were put down: the camera does not run after one that is held. */
  readonly bounds: Rect;
  readonly hasMoves: boolean;
}

/** The given scene with its cards where the reader put them, or holds one. Where `canMove` is false they only stand there. */
export function useMovedScene(
  given: Scene,
  root: RefObject<HTMLElement | null>,
  canMove: boolean,
): MovedScene {
  const moves = useSessionState((state) => state.arrangement.moves);
  const held = useHeldCard(given, root, canMove);
  const shifts = useMemo(() => cardOffsetsOf(given.graph, given.layout, moves), [given, moves]);
  const bounds = useMemo(() => boundsOf(movedLayout(given.layout, shifts)), [given, shifts]);
  const scene = useMemo(() => {
    const now = held === null ? shifts : new Map([...shifts, held]);
    if (now.size === 0) return given;
    const layout = movedLayout(given.layout, now);
    const routes = movedRoutes(given.routes, given.layout, layout, now);
    // With what they held before, so that a card that only moves is not rendered again.
    const before = new Map(given.nodes.map((node) => [node.id, node.data]));
    const nodes = flowNodes(given.graph, layout).map((node) => ({
      ...node,
      data: before.get(node.id) ?? node.data,
      zIndex: node.id === held?.[0] ? 2 : node.zIndex,
    }));
    return { ...given, layout, routes, nodes };
  }, [given, shifts, held]);
  return { scene, bounds, hasMoves: shifts.size > 0 };
}

/** Hears hands, keys and the pad; answers the card that a hand holds, with its shift. */
function useHeldCard({ graph, layout }: Scene, root: RefObject<HTMLElement | null>, canMove: boolean) {
  const session = useSession();
  const flow = useReactFlow();
  const [held, setHeld] = useState<readonly [string, Point] | null>(null);
  useEffect(() => {
    const element = root.current;
    if (element === null || !canMove) return undefined;
    const movable = new Set(movableCards(graph, layout));
    const shifts = () => cardOffsetsOf(graph, layout, session.state.arrangement.moves);
    const draggedTo = (id: string, { x, y }: Point): Point =>
      offsetBy(shifts().get(id) ?? ZERO_OFFSET, {
        x: Math.round(x / flow.getZoom()),
        y: Math.round(y / flow.getZoom()),
      });
    const put = (id: string, shift: Point): void =>
      session.arrange(withCardOffset(session.state.arrangement.moves, graph.form, id, shift));
    const mover: CardMover = {
      canMove: (id) => movable.has(id),
      hold: (now) => setHeld(now && [now.id, draggedTo(now.id, now.by)]),
      drop: (id, by) => put(id, nearestFreeOffset(layout, shifts(), id, draggedTo(id, by))),
      nudge: (id, way) => put(id, nudgedOffset(layout, shifts(), id, way)),
    };
    const stopPointer = listenForMoves(element, mover);
    const stopPad = session.onView((command) => {
      const way = typeof command === 'string' ? DIRECTION_OF_COMMAND[command] : undefined;
      const id = enclosingCard(element.querySelector('.react-flow__node [aria-pressed="true"]'));
      if (way !== undefined && id !== undefined && movable.has(id)) mover.nudge(id, way);
    });
    return () => {
      stopPointer();
      stopPad();
      setHeld(null);
    };
  }, [graph, layout, root, canMove, session, flow]);
  return held;
}
