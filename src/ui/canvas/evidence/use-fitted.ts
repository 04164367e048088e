import { use } from 'react';
import { type Viewport, viewportFor } from '../../diagram/camera.ts';
import type { Frame } from '../../diagram/frame.ts';
import { boundsOf, centreOf, clamp, type Rect, type Size } from '../../diagram/geometry.ts';
import { segmentsOf } from '../../diagram/wiring.ts';
import { clickedCitationOf } from '../../session/citation.ts';
import { useSessionState } from '../../session/hooks.ts';
import { useStable } from '../use-stable.ts';
import { EvidencePanelState } from './panel-link.ts';
import { citedShapesOf } from './shapes.ts';

const MARGIN = 56;

/** Centres what fits. Of something longer, it shows the part around `focus`. */
function offsetOf(start: number, length: number, room: number, focus: number): number {
  if (length <= room) return (room - length) / 2 - start;
  return clamp(room / 2 - focus, room - start - length, -start);
}

/**
 * The viewport that shows a whole picture. The Evidence panel never makes its text smaller: if the picture does not
 * fit beside it, the clicked shape stays in view, and the user pans to the rest.
 */
export function useFitted(frame: Frame | undefined, extent: Rect, screen: Size, zoom: number): Viewport {
  const isOpen = use(EvidencePanelState) === 'open';
  const clicked = useSessionState(({ selection }) => clickedCitationOf(selection)?.shape);
  const whole = viewportFor(extent, screen);
  const aroundClicked = (): Viewport => {
    const shape = citedShapesOf(frame ?? {}, false).find(({ id }) => id === clicked);
    const box = shape?.box ?? extent;
    // As much of an arrow as leaves its label in view.
    const all = centreOf(boundsOf([box, ...(shape?.paths.flatMap((path) => segmentsOf(path)) ?? [])]));
    const { x, y } = centreOf(box);
    const slack = Math.max(0, screen.height / zoom / 2 - box.height / 2 - MARGIN);
    const focus = { x, y: clamp(all.y, y - slack, y + slack) };
    return {
      x: offsetOf(extent.x * zoom, extent.width * zoom, screen.width, focus.x * zoom),
      y: offsetOf(extent.y * zoom, extent.height * zoom, screen.height, focus.y * zoom),
      zoom,
    };
  };
  return useStable(isOpen && whole.zoom < zoom ? aroundClicked() : whole);
}
