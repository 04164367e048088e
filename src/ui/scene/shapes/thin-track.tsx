import { type Point, rect } from '../../diagram/geometry.ts';
import { Box, Fade, mix } from './basics.tsx';
import { FAILED, OVERFLOW_FILL, WELL } from './block.tsx';

interface ThinTrackProps {
  /** The middle of the left edge. */
  readonly at: Point;
  readonly height?: number;
  /** All amounts are widths. */
  readonly capacity: number;
  readonly used: readonly { readonly width: number; readonly colour: string }[];
  /** The request of the Pod that is being scheduled. */
  readonly asked: { readonly width: number; readonly colour: string; readonly opacity: number };
  readonly overflowMax?: number;
}

/** One resource of a node: what its Pods request, and whether one more fits. */
export function ThinTrack({
  at: { x, y },
  height = 16,
  capacity,
  used,
  asked,
  overflowMax = 30,
}: ThinTrackProps) {
  const segment = (from: number, width: number) => rect(x + from, y - height / 2 + 3, width, height - 6);
  const offsets = used.map((_, i) => used.slice(0, i).reduce((sum, { width }) => sum + width, 0));
  const end = (offsets.at(-1) ?? 0) + (used.at(-1)?.width ?? 0);
  const overflow = Math.min(overflowMax, end + asked.width - capacity);
  const isOver = asked.width > 0 && overflow > 0.01;
  return (
    <>
      <Box
        box={rect(x - 2, y - height / 2, capacity + 4, height)}
        radius={5}
        fill={WELL}
        stroke="var(--line2)"
      />
      {used.map(({ width, colour }, i) => (
        <Box
          key={i}
          box={segment(offsets[i] ?? 0, Math.max(width - 1.5, width * 0.7))}
          radius={3}
          fill={mix(colour, 'var(--s2)', 0.45)}
        />
      ))}
      <Fade opacity={asked.opacity}>
        <Box
          box={segment(end, isOver ? capacity + overflow - end : asked.width)}
          radius={3}
          fill={isOver ? OVERFLOW_FILL : mix(WELL, asked.colour, 0.4)}
          stroke={isOver ? FAILED : asked.colour}
          strokeWidth={1.25}
        />
        {isOver && (
          <path
            d={`M${x + capacity + 1} ${y - height / 2 - 4}v${height + 8}`}
            stroke={FAILED}
            strokeWidth={2}
          />
        )}
      </Fade>
    </>
  );
}
