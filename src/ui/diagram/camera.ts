/** A camera is the rectangle of a diagram that must be visible. Interpolating it pans and zooms evenly. */
import { centreOf, type Rect, rect, type Size } from './geometry.ts';

/** React Flow's viewport: the diagram is scaled by `zoom`, then moved by `x` and `y`. */
export interface Viewport {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

export function viewportFor(camera: Rect, screen: Size): Viewport {
  const zoom = Math.min(screen.width / camera.width, screen.height / camera.height);
  const { x, y } = centreOf(camera);
  return { x: screen.width / 2 - x * zoom, y: screen.height / 2 - y * zoom, zoom };
}

export const visibleRectOf = ({ x, y, zoom }: Viewport, screen: Size): Rect =>
  rect(-x / zoom, -y / zoom, screen.width / zoom, screen.height / zoom);
