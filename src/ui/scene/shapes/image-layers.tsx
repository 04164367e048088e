import { clamp, type Point, rect } from '../../diagram/geometry.ts';
import { Box, mix } from './basics.tsx';

interface ImageLayersProps extends Point {
  readonly width: number;
  /** 0 to 1. The layers fill from the bottom. */
  readonly filled: number;
  readonly colour: string;
}

/** An image on a node's disk. `x` and `y` are the middle of its left edge. */
export function ImageLayers({ x, y, width, filled, colour }: ImageLayersProps) {
  return [0, 1, 2].map((i) => (
    <g key={i}>
      <Box box={rect(x, y + 6 - i * 10, width, 8)} radius={2.5} stroke="var(--line2)" strokeWidth={0.8} />
      <Box
        box={rect(x, y + 6 - i * 10, width * clamp(filled * 3 - i), 8)}
        radius={2.5}
        fill={mix(colour, 'var(--s2)', 0.15 * (2 - i))}
      />
    </g>
  ));
}
