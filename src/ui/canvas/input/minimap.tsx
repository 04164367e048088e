/** The whole cluster in small, while part of it is out of sight. A click or a drag in it pans. */
import { type ViewportStore, useReactFlow, useViewportStore } from '@xyflow/react';
import { type PointerEvent, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { visibleRectOf } from '../../diagram/camera.ts';
import type { PlacedCards } from '../../diagram/card-offsets.ts';
import { bottomOf, inflate, type Rect, rightOf } from '../../diagram/geometry.ts';
import { useText } from '../../kit/i18n.ts';
import css from './minimap.module.css';

const SIZE_MAX = { width: 180, height: 120 } as const;
/** So much may be cut off without a minimap, in pixels of the screen. */
const SLACK = 24;

const visibleIn = ({ transform: [x, y, zoom], width, height }: ViewportStore): Rect =>
  visibleRectOf({ x, y, zoom }, { width, height });

function isCutOff(extent: Rect, flow: ViewportStore): boolean {
  const visible = inflate(visibleIn(flow), SLACK / flow.transform[2]);
  return (
    extent.x < visible.x ||
    extent.y < visible.y ||
    rightOf(extent) > rightOf(visible) ||
    bottomOf(extent) > bottomOf(visible)
  );
}

/** The only part that renders while the camera moves. */
function VisibleArea() {
  const visible = useViewportStore(useShallow(visibleIn));
  return <rect {...visible} className={css.visible} />;
}

export function Minimap({ layout, extent }: { readonly layout: PlacedCards; readonly extent: Rect }) {
  const t = useText();
  const flow = useReactFlow();
  const isShown = useViewportStore((state) => isCutOff(extent, state));
  const cards = useMemo(
    () => [...layout.cards].map(([id, box]) => <rect key={id} {...box} rx={18} className={css.card} />),
    [layout],
  );
  if (!isShown) return null;
  const area = inflate(extent, extent.width / 30);
  const scale = Math.min(SIZE_MAX.width / area.width, SIZE_MAX.height / area.height);
  const pan = ({ currentTarget, clientX, clientY, pointerId, buttons }: PointerEvent<SVGSVGElement>) => {
    if (buttons !== 1) return;
    currentTarget.setPointerCapture(pointerId);
    const { left, top } = currentTarget.getBoundingClientRect();
    void flow.setCenter(area.x + (clientX - left) / scale, area.y + (clientY - top) / scale, {
      zoom: flow.getZoom(),
    });
  };
  return (
    <svg
      className={css.minimap}
      role="img"
      aria-label={t('canvas.minimap')}
      width={area.width * scale}
      height={area.height * scale}
      viewBox={`${area.x} ${area.y} ${area.width} ${area.height}`}
      onPointerDown={pan}
      onPointerMove={(event) => event.currentTarget.hasPointerCapture(event.pointerId) && pan(event)}
    >
      {cards}
      <VisibleArea />
    </svg>
  );
}
