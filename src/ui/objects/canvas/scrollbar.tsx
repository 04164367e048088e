import { useViewportStore } from '@xyflow/react';
import type { PointerEvent } from 'react';
import type { Point } from '../../diagram/geometry.ts';
import { MARGIN } from '../layout/layout.ts';
import type { CardLayout } from '../layout/types.ts';
import css from './canvas.module.css';

interface ScrollbarProps {
  readonly axis: 'x' | 'y';
  readonly layout: CardLayout;
  readonly scrollTo: (corner: Partial<Point>) => void;
}

/** Shows that the graph goes on, and drags it. The keyboard scrolls by moving between cards. */
export function Scrollbar({ axis, layout, scrollTo }: ScrollbarProps) {
  const isX = axis === 'x';
  const total = isX ? layout.width : layout.height;
  const start = useViewportStore(({ transform }) => -transform[isX ? 0 : 1] / transform[2]);
  const length = useViewportStore(({ width, height, transform }) => (isX ? width : height) / transform[2]);
  // The margin of the graph may be cut off.
  if (length === 0 || length >= total - (isX ? MARGIN : 8)) return null;
  const drag = (event: PointerEvent<HTMLElement>) => {
    if (event.buttons !== 1) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    const track = event.currentTarget.getBoundingClientRect();
    const share = isX ? (event.clientX - track.x) / track.width : (event.clientY - track.y) / track.height;
    scrollTo({ [axis]: share * total - length / 2 });
  };
  const [offset, size] = [`${(100 * start) / total}%`, `${(100 * length) / total}%`];
  return (
    <div className={css.scrollbar} data-axis={axis} aria-hidden onPointerDown={drag} onPointerMove={drag}>
      <i style={isX ? { left: offset, width: size } : { top: offset, height: size }} />
    </div>
  );
}
