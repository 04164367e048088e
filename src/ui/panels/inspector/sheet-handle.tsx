/** The grip of the panel as a sheet. The close button and scrolling do the same without a drag. */
import { type PointerEvent, useRef } from 'react';
import { useSession } from '../../session/hooks.ts';
import css from './panel.module.css';

const CLOSING_DRAG_IN_PX = 80;

const sheetOf = ({ currentTarget }: PointerEvent): HTMLElement | null =>
  currentTarget.closest('[data-evidence-panel]');

/** Dragging it down closes the sheet. Dragging it up scrolls a high picture out of its way. */
export function SheetHandle() {
  const session = useSession();
  const start = useRef<{ readonly y: number; readonly scrollTop: number }>(undefined);
  const begin = (event: PointerEvent) => {
    event.currentTarget.setPointerCapture(event.pointerId);
    start.current = { y: event.clientY, scrollTop: sheetOf(event)?.parentElement?.scrollTop ?? 0 };
  };
  /** Returns how far the sheet is below its place. */
  const follow = (event: PointerEvent): number => {
    const sheet = sheetOf(event);
    if (!start.current || !sheet) return 0;
    const below = event.clientY - start.current.y - start.current.scrollTop;
    sheet.parentElement?.scrollTo({ top: Math.max(0, -below) });
    sheet.style.translate = `0 ${Math.max(0, below)}px`;
    return below;
  };
  const end = (event: PointerEvent) => {
    const isClosing = event.type === 'pointerup' && follow(event) > CLOSING_DRAG_IN_PX;
    start.current = undefined;
    sheetOf(event)?.style.removeProperty('translate');
    if (isClosing) session.select(null);
  };
  return (
    <div
      className={css.handle}
      aria-hidden
      data-sheet-handle
      onPointerDown={begin}
      onPointerMove={follow}
      onPointerUp={end}
      onPointerCancel={end}
    />
  );
}
