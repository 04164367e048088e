import { type RefObject, useEffectEvent, useLayoutEffect } from 'react';
import { useMediaQuery } from '../../kit/use-media-query.ts';
import type { Canvas } from '../../pictures/canvas-size.ts';
import type { Layout } from '../../pictures/clip.ts';
import { clickedCitationOf } from '../../session/citation.ts';
import { useSessionState, useStoryStep } from '../../session/hooks.ts';
import { leastHeightOf } from './least-height.ts';
import { SHEET_QUERY } from './panel-link.ts';

/**
 * Where the Evidence panel is a sheet, the picture keeps the height that it needs, and the sheet starts below it.
 * `reservedInPx` is the part of `root` that controls take.
 */
export function useHeightAboveSheet(
  root: RefObject<HTMLElement | null>,
  layOut: Layout,
  canvas: Canvas,
  zoom: number,
  reservedInPx = 0,
): void {
  const isAbove = useMediaQuery(SHEET_QUERY) && canvas.panel !== undefined;
  const clicked = useSessionState(({ selection }) => clickedCitationOf(selection)?.shape);
  const occasion = [useStoryStep()?.atUs, useSessionState(({ locale }) => locale), canvas.width].join();
  // A running cluster changes all the time, but the sheet should stay where it is.
  const heightInPx = useEffectEvent(() => leastHeightOf(layOut, canvas, clicked) * zoom + reservedInPx);
  useLayoutEffect(() => {
    const place = document.querySelector('[data-evidence-panel]')?.parentElement?.firstElementChild;
    if (!isAbove || !(place instanceof HTMLElement) || !place.contains(root.current)) return undefined;
    const around = place.clientHeight - (root.current?.clientHeight ?? 0);
    place.style.minHeight = `${Math.ceil(heightInPx() + around)}px`;
    return () => void place.style.removeProperty('min-height');
  }, [root, isAbove, clicked, occasion]);
}
