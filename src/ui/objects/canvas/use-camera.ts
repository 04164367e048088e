import { useReactFlow, useReactFlowStoreApi } from '@xyflow/react';
import { useCallback, useEffect, useEffectEvent } from 'react';
import { visibleRectOf } from '../../diagram/camera.ts';
import { clamp, type Point, type Size } from '../../diagram/geometry.ts';
import { revealMost } from '../../diagram/reveal.ts';
import { useSession } from '../../session/hooks.ts';
import { boundsWithNote, type CardLayout } from '../layout/types.ts';

export const ZOOM_MIN = 0.4;
export const ZOOM_MAX = 2;
const ZOOM_STEP = 1.25;

interface Camera {
  /** Scrolls as little as possible to show the first card, and as many of the others as fit. */
  readonly show: (ids: readonly string[]) => void;
  readonly scrollTo: (corner: Partial<Point>) => void;
}

/** The graph scrolls like a page. With `isCentred`, a graph that is smaller than the room is in its middle. */
export function useCamera(layout: CardLayout, room: Size, baseZoom: number, isCentred: boolean): Camera {
  const session = useSession();
  const flow = useReactFlow();
  const store = useReactFlowStoreApi().viewportStore;
  const viewNow = useCallback(() => {
    const [x, y, zoom] = store.getState().transform;
    return { ...visibleRectOf({ x, y, zoom }, { width: room.width, height: room.height }), zoom };
  }, [store, room.width, room.height]);
  const move = useCallback(
    (corner: Partial<Point>, newZoom?: number) => {
      const view = viewNow();
      const zoom = newZoom ?? view.zoom;
      const offset = (wanted: number, size: number, roomSize: number) =>
        isCentred && size * zoom < roomSize
          ? Math.round((roomSize - size * zoom) / 2)
          : -Math.round(clamp(wanted * zoom, 0, size * zoom - roomSize));
      const x = offset(corner.x ?? view.x, layout.width, room.width);
      void flow.setViewport({ x, y: offset(corner.y ?? view.y, layout.height, room.height), zoom });
    },
    [flow, viewNow, layout.width, layout.height, room.width, room.height, isCentred],
  );
  // The graph may have shrunk under the view.
  useEffect(() => move({}), [move]);
  const zoomTo = useEffectEvent((zoom: number) => move({}, clamp(zoom, ZOOM_MIN, ZOOM_MAX)));
  useEffect(() => {
    zoomTo(baseZoom);
    return session.onView((command) => {
      const zoom = store.getState().transform[2];
      if (command === 'fit') zoomTo(baseZoom);
      else if (command === 'zoom-in') zoomTo(zoom * ZOOM_STEP);
      else if (command === 'zoom-out') zoomTo(zoom / ZOOM_STEP);
    });
  }, [session, store, baseZoom]);
  const show = (ids: readonly string[]) => {
    const rects = ids.flatMap((id) => layout.cards.get(id) ?? []);
    if (rects.length > 0) move(revealMost(viewNow(), rects.map(boundsWithNote)));
  };
  return { show, scrollTo: move };
}
