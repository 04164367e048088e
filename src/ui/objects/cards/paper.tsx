import { SurfaceView } from '../../canvas/frame-view.tsx';
import type { Surface } from '../../diagram/frame.ts';
import type { Size } from '../../diagram/geometry.ts';

interface PaperProps extends Size {
  readonly paint: Surface;
  readonly className?: string;
}

/** One of the scene's surfaces as an HTML element. It is inset, so that its outline stays within its size. */
export function Paper({ paint, width, height, className }: PaperProps) {
  return (
    <svg
      className={className}
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      preserveAspectRatio="none"
      strokeLinejoin="round"
      aria-hidden
    >
      <SurfaceView paint={paint} rect={{ x: 1, y: 1, width: width - 2, height: height - 2 }} />
    </svg>
  );
}
