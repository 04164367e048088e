/** React Flow, which pans and zooms the picture. */
import { ReactFlow, ViewportPortal } from '@xyflow/react';
import type { ReactNode } from 'react';
import type { Viewport } from '../diagram/camera.ts';
import type { Size } from '../diagram/geometry.ts';
import { useSession } from '../session/hooks.ts';
import { allowPageScroll } from './input/page-scroll.ts';
import { type Camera, ZOOM } from './use-camera.ts';
import '@xyflow/react/dist/base.css';
import css from './stage.module.css';

const OPTIONS = { hideAttribution: true } as const;

const listenForScrolling = (element: HTMLDivElement | null) =>
  element === null ? undefined : allowPageScroll(element);

interface FlowCanvasProps {
  readonly fitted: Viewport;
  readonly camera: Camera;
  readonly size: Size;
  /** HTML, placed in the picture's coordinates. */
  readonly controls?: ReactNode;
  readonly children: ReactNode;
}

export function FlowCanvas({ fitted, camera, size, controls, children }: FlowCanvasProps) {
  const session = useSession();
  return (
    <ReactFlow
      ref={listenForScrolling}
      className={css.flow}
      proOptions={OPTIONS}
      defaultViewport={fitted}
      minZoom={ZOOM.min}
      maxZoom={ZOOM.max}
      disableKeyboardA11y
      zoomOnDoubleClick={false}
      zoomActivationKeyCode={null}
      panActivationKeyCode={null}
      deleteKeyCode={null}
      selectionKeyCode={null}
      multiSelectionKeyCode={null}
      onMove={camera.onMove}
      onPaneClick={() => !session.state.pinned && session.select(null)}
    >
      <ViewportPortal>
        {/* An export measures the element, so it needs a size. */}
        <svg className={css.picture} width={size.width} height={size.height}>
          {children}
        </svg>
        {controls}
      </ViewportPortal>
    </ReactFlow>
  );
}
