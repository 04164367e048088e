/** The map holds, and then shrinks into the locator while the step's picture unfolds from its place. */
import { type CSSProperties, memo, useEffect, useMemo, useState } from 'react';
import { FrameView } from '../../canvas/frame-view.tsx';
import { type Viewport, viewportFor } from '../../diagram/camera.ts';
import { glide, ramp } from '../../diagram/easing.ts';
import type { Frame } from '../../diagram/frame.ts';
import { encloses, inflate, type Rect, rect, scaled } from '../../diagram/geometry.ts';
import { passedAt, type Placement, shrunkInto, unfoldedFrom } from '../../diagram/zoom.ts';
import { useText } from '../../kit/i18n.ts';
import { asLessonStep } from '../../narration/story-step.ts';
import { LOCATOR_ID } from '../../pictures/cluster/layout/locator.ts';
import { mapFrameOf } from '../../pictures/map/map-frame.ts';
import type { CoveredScene } from '../../scene/scene-cover.ts';
import { useSession, useStoryStep } from '../../session/hooks.ts';
import { openingPoseOf } from './opening-map.ts';
import css from './opening.module.css';

const HOLD_IN_MS = 1300;
const END_IN_MS = 3000;
/** A page that is busy with the lesson's start must not skip the map. */
const FRAME_MAX_IN_MS = 100;

const StillFrame = memo(FrameView);

function useElapsedMs(onEnd: () => void): number {
  const [elapsedMs, setElapsedMs] = useState(0);
  useEffect(() => {
    let [sumMs, lastMs] = [0, performance.now()];
    let request = requestAnimationFrame(function tick(nowMs) {
      [sumMs, lastMs] = [sumMs + Math.min(nowMs - lastMs, FRAME_MAX_IN_MS), nowMs];
      if (sumMs >= END_IN_MS) return onEnd();
      setElapsedMs(sumMs);
      request = requestAnimationFrame(tick);
    });
    return () => cancelAnimationFrame(request);
  }, [onEnd]);
  return elapsedMs;
}

function onScreen(area: Rect, { x, y, zoom }: Viewport): Rect {
  const { x: left, y: top, width, height } = scaled(area, zoom);
  return rect(x + left, y + top, width, height);
}

/** The locator appears in its place, so it is drawn apart from the picture that unfolds. */
function withLocatorApart(frame: Frame): { picture: Frame; locator: Partial<Frame>; home: Rect | undefined } {
  const home = frame.items.find(({ id }) => id === LOCATOR_ID)?.rect;
  const isLocator = (area: Rect) => home !== undefined && encloses(inflate(home, 12), area);
  return {
    home,
    picture: { ...frame, items: frame.items.filter((item) => !isLocator(item.rect)) },
    locator: { items: frame.items.filter((item) => isLocator(item.rect)) },
  };
}

const styleOf = ({ from, to, factor, opacity }: Placement): CSSProperties => ({
  opacity,
  transform: `translate(${to.x - from.x * factor}px, ${to.y - from.y * factor}px) scale(${factor})`,
});

interface LayerProps {
  readonly frame: Partial<Frame>;
  readonly viewport: Viewport;
  readonly style: CSSProperties;
}

const Layer = ({ frame, viewport: { x, y, zoom }, style }: LayerProps) => (
  <svg className={css.layer} style={style} fill="none">
    <g transform={`translate(${x} ${y}) scale(${zoom})`}>
      <StillFrame frame={frame} />
    </g>
  </svg>
);

export function OpeningMotion({
  frame,
  viewport,
  canvas,
  zoom,
  onEnd,
}: CoveredScene & { readonly onEnd: () => void }) {
  const t = useText();
  const session = useSession();
  const step = asLessonStep(useStoryStep());
  const [pose] = useState(() => {
    const { roster, links, clusters, cluster } = session.state;
    return step && openingPoseOf({ trace: session.trace, roster, links, clusters, cluster }, step, t);
  });
  const map = useMemo(() => pose && mapFrameOf(pose, canvas, t), [pose, canvas, t]);
  const { picture, locator, home } = useMemo(() => withLocatorApart(frame), [frame]);
  const progress = ramp(useElapsedMs(onEnd), HOLD_IN_MS, END_IN_MS);
  if (map === undefined) return null;

  const screen = { width: canvas.width * zoom, height: canvas.height * zoom };
  const whole = { x: 0, y: 0, ...map.size };
  const mapViewport = viewportFor(whole, screen);
  const place = onScreen(map.zoom?.place ?? whole, mapViewport);
  const share = glide(progress, 0, 1);
  const leaving = home
    ? shrunkInto(onScreen(home, viewport), screen, glide(progress, 0.12, 0.85))
    : passedAt(place, screen, share);
  return (
    <>
      <Layer frame={map} viewport={mapViewport} style={styleOf(leaving)} />
      <Layer frame={locator} viewport={viewport} style={{ opacity: 1 - leaving.opacity }} />
      <Layer
        frame={picture}
        viewport={viewport}
        style={{ ...styleOf(unfoldedFrom(place, screen, share)), background: home ? undefined : 'var(--bg)' }}
      />
    </>
  );
}
