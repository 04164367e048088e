/** Paints what keeps a Pod away: a taint's fence, a cordon's rope, and the waves of anti-affinity. */
import { mix } from '../diagram/frame.ts';
import type { Rect } from '../diagram/geometry.ts';

const PICKET_PITCH = 19;
const ROPE_SPAN = 80;

function Fence({ rect: { x, y, width, height }, colour }: BarrierProps) {
  const count = Math.floor(width / PICKET_PITCH);
  const pickets = Array.from(
    { length: count },
    (_, i) => `M${x + ((i + 0.5) * width) / count} ${y}l5 6v${height - 6}h-10v${6 - height}z`,
  );
  const rails = [0.36, 0.74].map((share) => `M${x} ${y + share * height}h${width}v3h${-width}z`);
  return (
    <g fill={mix('var(--s1)', 'var(--barrier)', 0.25)} stroke={colour} strokeWidth={1.1}>
      <path d={rails.join('')} />
      <path d={pickets.join('')} />
    </g>
  );
}

function Rope({ rect: { x, y, width, height }, colour }: BarrierProps) {
  const count = width < 30 ? 0 : Math.max(1, Math.round(width / ROPE_SPAN));
  const span = (width - 14) / Math.max(1, count);
  const posts = Array.from({ length: count + 1 }, (_, i) => x + width - 7 - i * span);
  return (
    <g fill="none" stroke={colour} strokeLinecap="round">
      <path
        d={posts
          .slice(1)
          .map((at) => `M${at} ${y + 9}q${span / 2} ${height * 0.9} ${span} 0`)
          .join('')}
        strokeWidth={3}
        opacity={0.7}
      />
      <path d={posts.map((at) => `M${at} ${y + 5}v${height - 7}m-5 0h10`).join('')} strokeWidth={4} />
      <path d={posts.map((at) => `M${at} ${y + 5}h0`).join('')} strokeWidth={10} />
    </g>
  );
}

function Waves({ rect: { x, y, width, height }, colour }: BarrierProps) {
  const arcs = [0.4, 0.7, 1].map(
    (share, i) =>
      `M${x + (i * width) / 3.4} ${y + (height * (1 - share)) / 2}q${width * share * 0.7} ${(height * share) / 2} 0 ${height * share}`,
  );
  return <path d={arcs.join('')} fill="none" stroke={colour} strokeWidth={2.5} strokeLinecap="round" />;
}

interface BarrierProps {
  readonly rect: Rect;
  readonly colour: string;
}

export const BARRIER_VIEWS = { fence: Fence, rope: Rope, waves: Waves } as const;
