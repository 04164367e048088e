/** The scene on React Flow. The camera follows the story, except after the user has panned or zoomed. */
import '@xyflow/react/dist/base.css';
import { ReactFlow, ViewportPortal } from '@xyflow/react';
import { type ReactNode, useState } from 'react';
import { type Viewport, viewportFor, visibleRectOf } from '../diagram/camera.ts';
import type { Rect, Size } from '../diagram/geometry.ts';
import { cameraOf } from './close-ups.ts';
import type { Frame } from './frame.ts';
import { useArrivingCamera, useOfferedCamera } from './handover.ts';
import { Picture } from './picture.tsx';
import css from './scene.module.css';
import type { PodRecord } from './story/motion.ts';

interface SceneCanvasProps {
  readonly frame: Frame;
  readonly later: PodRecord | undefined;
  readonly size: Size;
  /** Where the camera comes from when the scene opens. */
  readonly previous: Rect | undefined;
  /** HTML controls, placed in the scene's coordinates. */
  readonly children: ReactNode;
}

/** Where the user has moved the camera, and during which step. */
interface Moved {
  readonly step: number;
  readonly camera: Rect;
}

const OPTIONS = { hideAttribution: true } as const;

export function SceneCanvas({ frame, later, size, previous, children }: SceneCanvasProps) {
  const { timeline, t } = frame;
  const [moved, setMoved] = useState<Moved | null>(null);
  const step = timeline.cues.length;
  // The next motion takes the camera back from where the user left it.
  if (moved !== null && moved.step !== step && moved.step !== step - 1) setMoved(null);
  const camera = moved?.step === step ? moved.camera : cameraOf(frame, moved?.camera);
  const viewport = viewportFor(useArrivingCamera(previous, camera), size);
  useOfferedCamera(() => visibleRectOf(viewport, size));
  const onMove = (event: unknown, to: Viewport) => {
    // React Flow also reports the story's own camera moves, with a marker in place of an event.
    if (event instanceof Event) setMoved({ step, camera: visibleRectOf(to, size) });
  };
  return (
    <ReactFlow
      viewport={viewport}
      onViewportChange={() => undefined}
      onMove={onMove}
      minZoom={0.1}
      maxZoom={5}
      proOptions={OPTIONS}
      panActivationKeyCode={null}
      disableKeyboardA11y
    >
      <ViewportPortal>
        <svg className={css.picture} role="img" aria-label={t('scene.picture')}>
          <Picture frame={frame} visible={visibleRectOf(viewport, size)} later={later} />
        </svg>
        {children}
      </ViewportPortal>
    </ReactFlow>
  );
}
