/** The picture always fits, so the camera moves only when the user pans, zooms or follows a message. */

import { useReactFlow, useOptionsStore } from '@xyflow/react';
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { type Viewport, viewportFor } from '../diagram/camera.ts';
import { centreOf, clamp, inflate, type Point, type Rect, type Size } from '../diagram/geometry.ts';
import { asLessonStep } from '../narration/story-step.ts';
import { isOpenOnCanvas } from '../session/canvas.ts';
import { useSession, useSessionState, useStoryStep } from '../session/hooks.ts';

export const ZOOM = { min: 0.1, max: 8, step: 1.25 } as const;
const MOVE_IN_MS = 300;

export interface Camera {
  /** The user has panned or zoomed. */
  readonly isMoved: boolean;
  readonly isFollowing: boolean;
  readonly onMove: (event: unknown) => void;
  readonly zoomTo: (box: Rect) => void;
  readonly follow: (at: Point) => void;
}

export function useCamera(fitted: Viewport, screen: Size): Camera {
  const session = useSession();
  const flow = useReactFlow();
  const isReady = useOptionsStore((state) => state.panZoom !== null);
  const [mode, setMode] = useState<'fitted' | 'free' | 'following'>('fitted');
  const isMoved = mode !== 'fitted';
  const wasMoved = useRef(false);
  const show = useCallback(
    (viewport: Viewport, durationInMs = MOVE_IN_MS) =>
      void flow.setViewport(viewport, {
        duration: session.state.reducedMotion ? 0 : durationInMs,
        interpolate: 'linear',
      }),
    [flow, session],
  );
  const zoomTo = useCallback(
    (box: Rect) => {
      const { x, y } = centreOf(box);
      const zoom = Math.min(ZOOM.max, viewportFor(inflate(box, 24), screen).zoom);
      setMode('free');
      show({ x: screen.width / 2 - x * zoom, y: screen.height / 2 - y * zoom, zoom });
    },
    [show, screen],
  );

  useLayoutEffect(() => {
    if (isReady && !isMoved) show(fitted, wasMoved.current ? MOVE_IN_MS : 0);
    wasMoved.current = isMoved;
  }, [isReady, isMoved, fitted, show]);

  // The picture fits again with the next step of a lesson or a Pod, and when a replay or an inside view opens or closes.
  const view = useSessionState((state) => `${isOpenOnCanvas(state, 'inside')} ${state.replay === null}`);
  const step = useStoryStep();
  const occasion = `${step?.kind === 'motion' ? step.atUs : asLessonStep(step)?.position.step} ${view}`;
  const [fittedAt, setFittedAt] = useState(occasion);
  if (occasion !== fittedAt) {
    setFittedAt(occasion);
    setMode('fitted');
  }

  useEffect(() => {
    return session.onView((command) => {
      if (command === 'zoom-in' || command === 'zoom-out') {
        if (!isMoved) setMode('free');
        const zoom = clamp(
          flow.getZoom() * (command === 'zoom-in' ? ZOOM.step : 1 / ZOOM.step),
          ZOOM.min,
          ZOOM.max,
        );
        void flow.zoomTo(zoom, { duration: session.state.reducedMotion ? 0 : MOVE_IN_MS / 2 });
      } else if (command === 'follow') setMode(mode === 'following' ? 'fitted' : 'following');
      else if (command === 'fit' || (command === 'leave' && mode === 'following')) setMode('fitted');
    });
  }, [session, flow, mode, isMoved]);

  const isFollowing = mode === 'following';
  const follow = useCallback(
    ({ x, y }: Point) => {
      if (isFollowing) void flow.setCenter(x, y, { zoom: Math.max(flow.getZoom(), 1) });
    },
    [flow, isFollowing],
  );
  const onMove = useCallback((event: unknown) => {
    if (event instanceof Event) setMode('free');
  }, []);
  return { isMoved, isFollowing, onMove, zoomTo, follow };
}
