import { useMemo } from 'react';
import { useMediaQuery } from '../../kit/use-media-query.ts';
import type { Canvas } from '../../pictures/canvas-size.ts';
import type { Layout } from '../../pictures/clip.ts';
import { clickedCitationOf } from '../../session/citation.ts';
import { useSessionState } from '../../session/hooks.ts';
import { SHEET_QUERY } from './panel-link.ts';
import { citedShapesOf } from './shapes.ts';

/** A laptop's canvas without the panel, for which every picture is made. */
const USUAL_WIDTH = 1280;

/** If the form beside the panel lacks the clicked shape, the picture keeps its wide form, and `useFitted` pans to the shape. */
export function useRoomForClicked(layOut: Layout, canvas: Canvas): Canvas {
  const isBeside = !useMediaQuery(SHEET_QUERY) && canvas.panel !== undefined;
  const clicked = useSessionState(({ selection }) => clickedCitationOf(selection)?.shape);
  const wide = useMemo(() => ({ ...canvas, width: Math.max(canvas.width, USUAL_WIDTH) }), [canvas]);
  const isLost = useMemo(() => {
    const hasClicked = (area: Canvas) => citedShapesOf(layOut(area), false).some(({ id }) => id === clicked);
    return isBeside && clicked !== undefined && !hasClicked(canvas) && hasClicked(wide);
  }, [layOut, canvas, wide, isBeside, clicked]);
  return isLost ? wide : canvas;
}
