/** The whole architecture of the current world: the cluster scene, zoomed out, with every system named. */
import '@xyflow/react/dist/base.css';
import '../scene/cluster/texts.ts';
import { ReactFlow, ReactFlowProvider, useReactFlow, ViewportPortal } from '@xyflow/react';
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { type Viewport, viewportFor, visibleRectOf } from '../diagram/camera.ts';
import type { Rect, Size } from '../diagram/geometry.ts';
import { useText } from '../kit/i18n.ts';
import { useSize } from '../kit/resize.ts';
import scene from '../scene/stage/stage.module.css';
import { listenForKeys } from '../scene/cluster/input/keyboard.ts';
import { listenForLongPress } from '../scene/cluster/input/long-press.ts';
import { useOfferedCamera, usePreviousCamera } from '../scene/handover.ts';
import { useSession, useSessionState, useStoryStep } from '../session/hooks.ts';
import { isPresentationLayout } from '../session/presenting.ts';
import { evidenceRoom } from '../widgets/subjects/evidence-room.ts';
import css from './architecture-view.module.css';
import { Caption, Toolbar } from './bars.tsx';
import { viewportOf } from './camera.ts';
import { CardDetails } from './card-details.tsx';
import { Picture } from './picture.tsx';
import type { Step } from './storylines/step.ts';
import { useStepIndex, useStoryline } from './use-architecture-caption.ts';
import { usePicture } from './use-picture.ts';

const OPTIONS = { hideAttribution: true } as const;
const CAMERA_IN_MS = 700;
const PRESENTED_TEXT_IN_PX = 20;
const NO_STEPS: readonly Step[] = [];
/** Inside another page the wheel belongs to that page. */
const IS_EMBEDDED = globalThis.window !== undefined && window.self !== window.top;

const sizeOf = ({ width, height }: DOMRectReadOnly): Size => ({ width, height });

export function ArchitectureView() {
  const t = useText();
  const { ref, size } = useSize<HTMLDivElement, Size | null>(null, sizeOf);
  const isInLesson = useSessionState((state) => state.lesson !== null);
  const isPresentation = useSessionState(isPresentationLayout);
  const isStarting = useSessionState((state) => state.engine === 'starting');
  const previous = usePreviousCamera();
  return (
    <div className={css.view} data-architecture data-presentation={isPresentation}>
      {!isInLesson && <Toolbar />}
      <div ref={ref} className={css.space}>
        {isStarting ? (
          <p className={css.starting} role="status">
            {t('architecture.starting')}
          </p>
        ) : (
          size !== null && (
            <ReactFlowProvider>
              <Scene size={size} previous={previous} />
            </ReactFlowProvider>
          )
        )}
      </div>
      {!isPresentation && <Caption />}
    </div>
  );
}

/** Moves the camera whenever its target changes. In between, the user may pan and zoom. */
function useCamera({ x, y, zoom }: Viewport, { width, height }: Size): void {
  const { setViewport, getViewport } = useReactFlow();
  useOfferedCamera(() => visibleRectOf(getViewport(), { width, height }));
  const isStill = useSessionState((state) => state.reducedMotion);
  const lastSize = useRef(`${width} ${height}`);
  useEffect(() => {
    const isResized = lastSize.current !== `${width} ${height}`;
    lastSize.current = `${width} ${height}`;
    void setViewport(
      { x, y, zoom },
      isStill || isResized ? {} : { duration: CAMERA_IN_MS, interpolate: 'linear' },
    );
  }, [setViewport, x, y, zoom, width, height, isStill]);
}

/** What a lesson's evidence card leaves of the screen. */
function useRoom({ width, height }: Size): Size {
  const code = useStoryStep()?.what.code ?? '';
  const covered = useStore(evidenceRoom, (rooms) => rooms[code]);
  return { width: width - (covered?.right ?? 0), height: height - (covered?.bottom ?? 0) };
}

interface SceneProps {
  readonly size: Size;
  /** What the Cluster view showed. The camera starts there, because both views have the same places. */
  readonly previous: Rect | undefined;
}

function Scene({ size, previous }: SceneProps) {
  const t = useText();
  const session = useSession();
  const root = useRef<HTMLDivElement>(null);
  const tour = useSessionState((state) => (state.lesson === null ? state.tour : null));
  const isInLesson = useSessionState((state) => state.lesson !== null);
  const selected = useSessionState((state) => state.selection?.id);
  const storyline = useStoryline();
  const steps = storyline?.steps ?? NO_STEPS;
  const { layout, focus } = usePicture(steps, tour);
  const viewport = viewportOf(layout, focus, steps[useStepIndex(storyline)] ?? steps.at(-1), useRoom(size));
  const isPresentation = useSessionState(isPresentationLayout);
  const subjectSize = isPresentation ? PRESENTED_TEXT_IN_PX / viewport.zoom : 0;
  const [first] = useState(previous ? viewportFor(previous, size) : viewport);
  useCamera(viewport, size);
  useEffect(() => {
    const stops = root.current ? [listenForKeys(root.current), listenForLongPress(root.current)] : [];
    return () => {
      for (const stop of stops) stop();
    };
  }, []);
  const card = layout.index.get(selected ?? '');
  return (
    <>
      <div
        ref={root}
        className={scene.root}
        // The caption's subject is lit by dimming the rest, as in a lesson's scene, and is not outlined.
        data-lesson
        data-form={isInLesson ? 'scene-architecture' : undefined}
        role="application"
        aria-label={t('architecture.title')}
        aria-describedby="architecture-help"
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- one tab stop, with arrow keys inside
        tabIndex={0}
      >
        <p id="architecture-help" className="unseen">
          {t('architecture.help')}
        </p>
        <ReactFlow
          proOptions={OPTIONS}
          defaultViewport={first}
          minZoom={0.2}
          maxZoom={3}
          disableKeyboardA11y
          zoomOnDoubleClick={false}
          zoomOnScroll={!IS_EMBEDDED}
          preventScrolling={!IS_EMBEDDED}
          panActivationKeyCode={null}
          onPaneClick={() => session.select(null)}
        >
          <ViewportPortal>
            <svg className={`${scene.picture} ${css.picture}`} width={1000} height={1000}>
              <Picture {...{ layout, focus, storyline, tour, subjectSize }} />
            </svg>
          </ViewportPortal>
        </ReactFlow>
      </div>
      {card && <CardDetails key={card.id} card={card} />}
    </>
  );
}
