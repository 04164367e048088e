/** SVG groups that move and fade what travels above a frame. */
import type { ReactNode } from 'react';
import { clamp, type Point } from '../../diagram/geometry.ts';

const INVISIBLE_BELOW = 0.005;

/** Renders nothing while it is invisible. */
export function Fade({ opacity, children }: { readonly opacity: number; readonly children: ReactNode }) {
  return opacity < INVISIBLE_BELOW ? null : <g opacity={clamp(opacity).toFixed(2)}>{children}</g>;
}

/** Moves the origin of its children to `at`. */
export function Place({
  at,
  scale = 1,
  children,
}: {
  readonly at: Point;
  readonly scale?: number;
  readonly children: ReactNode;
}) {
  return (
    <g transform={`translate(${at.x.toFixed(2)} ${at.y.toFixed(2)}) scale(${scale.toFixed(3)})`}>
      {children}
    </g>
  );
}
