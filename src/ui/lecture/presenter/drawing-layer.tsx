/** The transparent layer over the map and caption on which the presenter draws. */
import { useEffect, useRef } from 'react';
import { type PresenterController, usePresenterState, eraseDrawing } from './presenter-controller.ts';
import { inkPath } from './ink.ts';
import css from './presenter.module.css';

/** Of a stylus: its other end. */
const ERASER = 32;

/** What the speaker draws on lies on the glass, over map and words alike. */
export function DrawingLayer({ controller }: { readonly controller: PresenterController }) {
  const glass = useRef<SVGSVGElement>(null);
  const isPenOn = usePresenterState(controller, (state) => state.isPenOn);
  const wipes = usePresenterState(controller, (state) => state.wipes);
  useEffect(() => {
    // Each wipe, also the first that finds nothing.
    if (wipes >= 0) glass.current?.replaceChildren();
  }, [wipes]);
  useEffect(() => (glass.current === null ? undefined : draw(glass.current, controller)), [controller]);
  return <svg ref={glass} className={css.glass} data-pen={isPenOn} aria-hidden />;
}

/** Draws a line for every pointer that is down, without rendering. Returns the way to stop. */
function draw(glass: SVGSVGElement, controller: PresenterController): () => void {
  const lines = new Map<number, (event: PointerEvent) => void>();
  const down = (event: PointerEvent): void => {
    if ((event.buttons & ERASER) !== 0) return eraseDrawing(controller);
    if (event.button !== 0) return;
    glass.setPointerCapture(event.pointerId);
    const line = document.createElementNS('http://www.w3.org/2000/svg', 'path');
    const path = inkPath();
    const add = ({ clientX: x, clientY: y }: PointerEvent): void => line.setAttribute('d', path({ x, y }));
    add(event);
    glass.append(line);
    lines.set(event.pointerId, add);
  };
  const move = (event: PointerEvent): void => {
    const add = lines.get(event.pointerId);
    if (add === undefined) return;
    // A quick hand leaves several places between two frames.
    // Safari before 18.2 lacks the method, and so does a page on plain HTTP.
    const places = event.getCoalescedEvents?.() ?? [];
    for (const place of places.length > 0 ? places : [event]) add(place);
  };
  const up = ({ pointerId }: PointerEvent): void => void lines.delete(pointerId);
  // Lines would lie beside what they were about.
  const resized = (): void => eraseDrawing(controller);
  glass.addEventListener('pointerdown', down);
  glass.addEventListener('pointermove', move);
  glass.addEventListener('pointerup', up);
  glass.addEventListener('pointercancel', up);
  window.addEventListener('resize', resized);
  return () => {
    glass.removeEventListener('pointerdown', down);
    glass.removeEventListener('pointermove', move);
    glass.removeEventListener('pointerup', up);
    glass.removeEventListener('pointercancel', up);
    window.removeEventListener('resize', resized);
  };
}
