/** The camera shows the whole cluster until the user pans or zooms. */
import { useReactFlow, useStore } from '@xyflow/react';
import { type RefObject, useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { type Viewport, viewportFor } from '../../../diagram/camera.ts';
import { offsetBy } from '../../../diagram/card-offsets.ts';
import {
  centreOf,
  clamp,
  inflate,
  type Point,
  point,
  type Rect,
  type Size,
} from '../../../diagram/geometry.ts';
import { observeResize } from '../../../kit/resize.ts';
import { useSession } from '../../../session/hooks.ts';
import type { ViewCommand } from '../../../session/view-command.ts';
import type { ClusterLayout } from '../layout.ts';
import { avoidCorner, cornerControls, coveredCorner } from './avoid-corner.ts';

export const ZOOM = { min: 0.1, max: 3, step: 1.25 } as const;
/** A large screen gets larger shapes, but no open components. */
const FIT_ZOOM_MAX = 1.6;
const MOVE_IN_MS = 300;

function fittedViewport(
  extent: Rect,
  { cards, controlPlane }: ClusterLayout,
  element: HTMLElement,
): Viewport {
  const room: Size = { width: element.clientWidth, height: element.clientHeight };
  const zoom = Math.min(FIT_ZOOM_MAX, viewportFor(extent, room).zoom);
  const centred = {
    x: (room.width - extent.width * zoom) / 2,
    y: (room.height - extent.height * zoom) / 2,
    zoom,
  };
  const boxes = [...cards.values(), ...(controlPlane ? [controlPlane] : [])].map((box) =>
    offsetBy(inflate(box, 4), point(-extent.x, -extent.y)),
  );
  const clear = avoidCorner(centred, extent, boxes, room, coveredCorner(element));
  return { x: clear.x - extent.x * clear.zoom, y: clear.y - extent.y * clear.zoom, zoom: clear.zoom };
}

function closeUpOf(box: Rect, { clientWidth: width, clientHeight: height }: HTMLElement): Viewport {
  const { x, y } = centreOf(box);
  const zoom = Math.min(ZOOM.max, viewportFor(inflate(box, 40), { width, height }).zoom);
  return { x: width / 2 - x * zoom, y: height / 2 - y * zoom, zoom };
}

export interface Camera {
  /** The user has panned or zoomed. */
  readonly isMoved: boolean;
  readonly isFollowing: boolean;
  readonly onMove: (event: unknown) => void;
  readonly zoomTo: (box: Rect) => void;
  readonly follow: (at: Point) => void;
}

export function useCamera(
  root: RefObject<HTMLElement | null>,
  layout: ClusterLayout,
  extent: Rect,
  isStill: boolean,
): Camera {
  const session = useSession();
  const flow = useReactFlow();

  const isReady = useStore((state) => state.panZoom !== null);
  // The camera keeps the whole cluster or a box in view, also when the inspector narrows the canvas.
  const [aim, setAim] = useState<'whole' | 'free' | Rect>('whole');
  const isMoved = aim !== 'whole';
  const [isFollowing, setFollowing] = useState(false);
  const hasFitted = useRef(false);
  /** Where the camera returns to after a close-up. */
  const beforeCloseUp = useRef<{ readonly viewport: Viewport; readonly isMoved: boolean } | null>(null);
  const show = useCallback(
    (viewport: Viewport, isAnimated = true) =>
      void flow.setViewport(viewport, {
        duration: isAnimated && !isStill && !session.state.reducedMotion ? MOVE_IN_MS : 0,
        interpolate: 'linear',
      }),
    [flow, session, isStill],
  );
  const zoomTo = useCallback((box: Rect) => setAim(box), []);

  useLayoutEffect(() => {
    const element = root.current;
    if (element === null || !isReady || aim === 'free') return undefined;
    const fit = (isAnimated: boolean) =>
      element.clientWidth > 0 &&
      show(aim === 'whole' ? fittedViewport(extent, layout, element) : closeUpOf(aim, element), isAnimated);
    fit(hasFitted.current);
    hasFitted.current = true;
    let isFirst = true;
    return observeResize([element, ...cornerControls(element)], () => {
      // The observer also reports the present size, which must not cut the move short.
      if (!isFirst) fit(false);
      isFirst = false;
    });
  }, [root, isReady, aim, extent, layout, show]);

  useEffect(() => {
    const closeUp = (near: Rect | null) => {
      const before = beforeCloseUp.current;
      beforeCloseUp.current = near && (before ?? { viewport: flow.getViewport(), isMoved });
      if (near)
        zoomTo({
          ...flow.screenToFlowPosition(near),
          width: near.width / flow.getZoom(),
          height: near.height / flow.getZoom(),
        });
      else if (before) {
        setAim(before.isMoved ? 'free' : 'whole');
        if (before.isMoved) show(before.viewport);
      }
    };
    return session.onView((command: ViewCommand) => {
      if (typeof command === 'object') closeUp(command.near);
      else if (command === 'zoom-in' || command === 'zoom-out') {
        setAim('free');
        const zoom = clamp(
          flow.getZoom() * (command === 'zoom-in' ? ZOOM.step : 1 / ZOOM.step),
          ZOOM.min,
          ZOOM.max,
        );
        void flow.zoomTo(zoom, { duration: session.state.reducedMotion ? 0 : MOVE_IN_MS / 2 });
      } else if (command === 'follow') {
        setFollowing(!isFollowing);
        setAim(isFollowing ? 'whole' : 'free');
      } else if (command === 'fit' || (command === 'leave' && isFollowing)) {
        setFollowing(false);
        setAim('whole');
      }
    });
  }, [session, flow, isMoved, isFollowing, show, zoomTo]);

  const follow = useCallback(
    ({ x, y }: Point) => {
      if (isFollowing) void flow.setCenter(x, y, { zoom: Math.max(flow.getZoom(), 1) });
    },
    [flow, isFollowing],
  );
  const onMove = useCallback((event: unknown) => {
    if (!(event instanceof Event)) return;
    setAim('free');
    setFollowing(false);
  }, []);
  return { isMoved, isFollowing, onMove, zoomTo, follow };
}
