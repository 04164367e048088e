import type { Point } from '../../diagram/geometry.ts';
import { ARROW_KEY_DIRECTIONS } from './keyboard.ts';

/** What a hand or a key does to the cards of a map; ways are px of the page. */
export interface CardMover {
  readonly canMove: (id: string) => boolean;
  /** The card is held so far from where it was taken; null = it was let go of, and nothing came of it. */
  readonly hold: (held: { readonly id: string; readonly by: Point } | null) => void;
  readonly drop: (id: string, by: Point) => void;
  readonly nudge: (id: string, way: Point) => void;
}

export const DIRECTION_OF_COMMAND: Readonly<Record<string, Point>> = {
  'move-left': { x: -1, y: 0 },
  'move-up': { x: 0, y: -1 },
  'move-right': { x: 1, y: 0 },
  'move-down': { x: 0, y: 1 },
};

/** A click that slips by less stays a click; a finger that slips by less may still be a long press. */
const SLIP_IN_PX = { mouse: 6, other: 12 } as const;

export const enclosingCard = (element: Element | null): string | undefined =>
  element?.closest<HTMLElement>('.react-flow__node, [data-card]')?.dataset['id'];

/** Cards take the pointer only on their buttons: between those it meets the pane below. */
function cardUnder(root: HTMLElement, event: PointerEvent, mover: CardMover): string | undefined {
  const { target, clientX: x, clientY: y } = event;
  if (!(target instanceof Element)) return undefined;
  const isUnder = (card: Element): boolean => {
    const { left, right, top, bottom } = card.getBoundingClientRect();
    return x >= left && x <= right && y >= top && y <= bottom;
  };
  const met = target.matches('.react-flow__pane')
    ? [...root.querySelectorAll('.react-flow__node')].filter(isUnder)
    : [target];
  return met.map(enclosingCard).find((id) => id !== undefined && mover.canMove(id));
}

/** A drag that begins on a card moves it, and so does Alt with an arrow; every other drag is the camera's. Returns the way to stop listening. */
export function listenForMoves(root: HTMLElement, mover: CardMover): () => void {
  let taken: { readonly id: string; readonly at: Point; isDragged: boolean } | null = null;
  let wasDragged = false;
  /** A Pod cannot be moved, and neither its card nor the camera moves in its place. */
  let isOnPod = false;
  const wayOf = (event: PointerEvent, { x, y }: Point): Point => ({
    x: event.clientX - x,
    y: event.clientY - y,
  });
  const letGo = (): void => {
    if (taken?.isDragged) mover.hold(null);
    taken = null;
  };
  const take = (event: PointerEvent): void => {
    // A second finger makes it a pinch.
    letGo();
    wasDragged = false;
    const id = event.isPrimary && event.button === 0 ? cardUnder(root, event, mover) : undefined;
    isOnPod = id !== undefined && (event.target as Element).closest('[data-pod]') !== null;
    if (id !== undefined) taken = { id, at: { x: event.clientX, y: event.clientY }, isDragged: false };
  };
  const drag = (event: PointerEvent): void => {
    if (taken === null || isOnPod) return;
    const by = wayOf(event, taken.at);
    taken.isDragged ||=
      Math.hypot(by.x, by.y) > SLIP_IN_PX[event.pointerType === 'mouse' ? 'mouse' : 'other'];
    if (taken.isDragged) mover.hold({ id: taken.id, by });
  };
  const drop = (event: PointerEvent): void => {
    wasDragged = taken?.isDragged === true;
    if (taken?.isDragged) mover.drop(taken.id, wayOf(event, taken.at));
    letGo();
  };
  const keepFromCamera = (event: Event): void => {
    if (taken !== null) event.stopPropagation();
  };
  const keepFromCard = (event: Event): void => {
    if (wasDragged) event.stopPropagation();
    wasDragged = false;
  };
  const press = (event: KeyboardEvent): void => {
    wasDragged = false;
    const way = event.altKey ? ARROW_KEY_DIRECTIONS[event.key] : undefined;
    if (way === undefined) return;
    // Also beside a card: the browser would leave the page.
    event.preventDefault();
    const id = enclosingCard(document.activeElement);
    if (id !== undefined && mover.canMove(id)) mover.nudge(id, way);
  };
  const stop = new AbortController();
  const first = { capture: true, signal: stop.signal };
  root.addEventListener('pointerdown', take, first);
  root.addEventListener('mousedown', keepFromCamera, first);
  root.addEventListener('touchmove', keepFromCamera, { ...first, passive: true });
  root.addEventListener('click', keepFromCard, first);
  root.addEventListener('contextmenu', letGo, first);
  root.addEventListener('keydown', press, first);
  window.addEventListener('pointermove', drag, first);
  window.addEventListener('pointerup', drop, first);
  window.addEventListener('pointercancel', letGo, first);
  return () => stop.abort();
}
