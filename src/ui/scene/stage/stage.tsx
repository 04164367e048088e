/** Plays the frames of a story step on React Flow. The picture always fits, so panning and zooming are the user's. */
import '@xyflow/react/dist/base.css';
import { ReactFlow, ViewportPortal } from '@xyflow/react';
import { memo, useEffect, useMemo, useState } from 'react';
import { type Viewport, viewportFor, visibleRectOf } from '../../diagram/camera.ts';
import type { Frame } from '../../diagram/frame.ts';
import { centreOf, clamp, rectAround, type Size } from '../../diagram/geometry.ts';

import { useText } from '../../kit/i18n.ts';
import { useSize } from '../../kit/resize.ts';
import { useSlot } from '../../kit/slot.tsx';
import { progressAt } from '../../narration/story-step.ts';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import css from '../cluster/cluster-scene.module.css';
import { listenForKeys } from '../cluster/input/keyboard.ts';
import { listenForLongPress } from '../cluster/input/long-press.ts';
import { ZoomControls } from '../cluster/input/zoom-controls.tsx';
import { Target } from '../cluster/layers/target.tsx';
import { FrameView } from './frame-view.tsx';
import { layout } from './layout/layout.ts';
import { motionFrames } from './layout/motion-frames.ts';
import type { Pose } from './pose.ts';
import type { StageStep } from './story/stage-step.ts';

const OPTIONS = { hideAttribution: true } as const;
const ZOOM = { min: 0.3, max: 4, step: 1.3 } as const;
/** On a larger canvas, such as a projector's, the whole picture is enlarged. */
const AREA_MAX: Size = { width: 1366, height: 560 };
const NO_SIZE: Size = { width: 0, height: 0 };

const sizeOf = ({ width, height }: DOMRectReadOnly): Size => ({ width, height });

/** The end of one step is the start of the next, so each pose is laid out only once. */
const frames = new WeakMap<Pose, { readonly canvas: Size; readonly frame: Frame }>();

function frameOf(pose: Pose, canvas: Size): Frame {
  const known = frames.get(pose);
  if (known?.canvas === canvas) return known.frame;
  const zoom = Math.max(1, Math.min(canvas.width / AREA_MAX.width, canvas.height / AREA_MAX.height));
  const frame = layout(pose, { width: canvas.width / zoom, height: canvas.height / zoom });
  frames.set(pose, { canvas, frame });
  return frame;
}

const Targets = memo(({ frame: { items, labels } }: { readonly frame: Frame }) =>
  [...items, ...labels].map(({ id, rect, target }) => {
    if (target === undefined) return null;
    const selection = { kind: target.kind, id: target.id };
    const canBreak = target.kind === 'part' || target.id.startsWith('nodes/');
    return (
      <Target
        key={id}
        box={rect}
        label={target.label}
        selection={selection}
        menu={canBreak ? selection : null}
      />
    );
  }),
);

function Motion({ step, size }: { readonly step: StageStep; readonly size: Size }) {
  const frameAt = useMemo(() => motionFrames(step, (pose) => frameOf(pose, size)), [step, size]);
  const isReduced = useSessionState((state) => state.reducedMotion);
  const progress = useAtPlayhead((_, us) => progressAt(step, us));
  return <FrameView frame={frameAt(isReduced ? 1 : progress)} />;
}

function zoomed(viewport: Viewport, factor: number, canvas: Size): Viewport {
  const zoom = clamp(viewport.zoom * factor, ZOOM.min, ZOOM.max);
  return viewportFor(
    rectAround(centreOf(visibleRectOf(viewport, canvas)), canvas.width / zoom, canvas.height / zoom),
    canvas,
  );
}

interface StageProps {
  readonly step: StageStep;
  /** For an export: no controls. */
  readonly isStill: boolean;
}

function Canvas({ step, isStill, size }: StageProps & { readonly size: Size }) {
  const session = useSession();
  const to = frameOf(step.pose(), size);
  const [moved, setMoved] = useState<Viewport | null>(null);
  const viewport = useMemo(() => moved ?? viewportFor({ x: 0, y: 0, ...to.size }, size), [moved, to, size]);
  useEffect(
    () =>
      session.onView((command) => {
        if (command === 'fit') setMoved(null);
        if (command === 'zoom-in' || command === 'zoom-out')
          setMoved(zoomed(viewport, command === 'zoom-in' ? ZOOM.step : 1 / ZOOM.step, size));
      }),
    [session, viewport, size],
  );
  return (
    <>
      <ReactFlow
        viewport={viewport}
        onViewportChange={() => undefined}
        onMove={(event, next) => event instanceof Event && setMoved(next)}
        onPaneClick={() => !session.state.pinned && session.select(null)}
        minZoom={ZOOM.min}
        maxZoom={ZOOM.max}
        proOptions={OPTIONS}
        zoomOnDoubleClick={false}
        panActivationKeyCode={null}
        disableKeyboardA11y
      >
        <ViewportPortal>
          <svg className={css.picture} {...to.size}>
            <Motion step={step} size={size} />
            {!isStill && <Targets frame={to} />}
          </svg>
        </ViewportPortal>
      </ReactFlow>
      {!isStill && <StageZoom isMoved={moved !== null} />}
    </>
  );
}

/** Without a toolbar the buttons would cover the picture, so they wait until the user has moved it. */
function StageZoom({ isMoved }: { readonly isMoved: boolean }) {
  const hasToolbar = Boolean(useSlot('canvas-tools'));
  return (
    (hasToolbar || isMoved) && (
      <ZoomControls following={false} isMoved={isMoved} canPutBack={false} level={false} />
    )
  );
}

export function Stage(props: StageProps) {
  const t = useText();
  const { ref, size } = useSize<HTMLDivElement, Size>(NO_SIZE, sizeOf, true);
  useEffect(() => (ref.current ? listenForKeys(ref.current) : undefined), [ref]);
  useEffect(() => (ref.current ? listenForLongPress(ref.current) : undefined), [ref]);
  return (
    <div
      ref={ref}
      className={css.root}
      role="application"
      aria-label={t('canvas.label')}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- one tab stop, with arrow keys inside
      tabIndex={0}
      data-form="stage"
    >
      {size.width > 0 && size.height > 0 && <Canvas {...props} size={size} />}
    </div>
  );
}
