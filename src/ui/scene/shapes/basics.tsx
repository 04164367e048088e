/** The SVG elements that every shape is made of. */
import type { LucideIcon } from 'lucide-react';
import type { ReactNode, SVGProps } from 'react';
import { type Point, type Rect } from '../../diagram/geometry.ts';
import { type GlyphStatus, StatusShape } from '../../kit/status-glyph.tsx';
import { Fade, Place } from '../stage/overlays/place.tsx';

export { Fade, Place };
export { mix } from '../../diagram/frame.ts';

type Paint = Pick<
  SVGProps<SVGRectElement>,
  'fill' | 'stroke' | 'strokeWidth' | 'strokeDasharray' | 'opacity'
>;

export function Box({ box, radius = 8, ...paint }: { readonly box: Rect; readonly radius?: number } & Paint) {
  if (box.width <= 0 || box.height <= 0) return null;
  return <rect {...box} rx={Math.min(radius, box.width / 2, box.height / 2)} {...paint} />;
}

interface LabelProps extends Point {
  readonly size: number;
  readonly fill?: string;
  readonly weight?: number;
  readonly isMono?: boolean;
  readonly anchor?: 'start' | 'middle' | 'end';
  readonly children: ReactNode;
}

/** `y` is the middle of the line. */
export function Label({
  x,
  y,
  size,
  fill = 'var(--t1)',
  weight = 500,
  isMono,
  anchor,
  children,
}: LabelProps) {
  return (
    <text
      x={x}
      y={y + size * 0.355}
      fontSize={size}
      fontWeight={weight}
      fontFamily={isMono ? 'var(--font-mono)' : undefined}
      fill={fill}
      textAnchor={anchor}
    >
      {children}
    </text>
  );
}

interface IconProps extends Point {
  readonly icon: LucideIcon;
  readonly size: number;
  readonly colour?: string;
}

/** Centred on `x` and `y`. */
export function Icon({ icon: Shape, x, y, size, colour = 'var(--t2)' }: IconProps) {
  return <Shape x={x - size / 2} y={y - size / 2} size={size} color={colour} strokeWidth={1.9} aria-hidden />;
}

export function Glyph({
  status,
  x,
  y,
  size,
}: Point & { readonly status: GlyphStatus; readonly size: number }) {
  return (
    <Place at={{ x: x - size / 2, y: y - size / 2 }}>
      <StatusShape status={status} size={size} />
    </Place>
  );
}
