import { inflate, type Rect } from '../../diagram/geometry.ts';

/** Diagonal lines over something that is not running. They are paths, because exports drop patterns. */
export function Hatch({ box }: { readonly box: Rect }) {
  const { x, y, width, height } = inflate(box, -3);
  const lines = Array.from({ length: Math.floor((width + height) / 12) }, (_, i) => {
    const d = (i + 1) * 12;
    return `M${x + Math.max(0, d - height)} ${y + Math.min(d, height)}L${x + Math.min(d, width)} ${y + Math.max(0, d - width)}`;
  });
  return <path d={lines.join('')} stroke="var(--line2)" strokeWidth={1.25} opacity={0.6} />;
}
