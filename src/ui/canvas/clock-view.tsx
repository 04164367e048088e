import type { ReactNode } from 'react';
import type { Paint } from '../diagram/frame.ts';
import { centreOf, type Rect } from '../diagram/geometry.ts';

interface Props {
  readonly paint: Extract<Paint, { kind: 'clock' }>;
  readonly rect: Rect;
}

export function ClockView({ paint: { minutes, colour }, rect }: Props): ReactNode {
  const [{ x, y }, radius] = [centreOf(rect), rect.width / 2 - 1];
  const spoke = (degrees: number, from: number, to: number, width: number, key?: number) => (
    <path
      key={key}
      d={`M${x} ${y - radius * from}V${y - radius * to}`}
      strokeWidth={width}
      transform={`rotate(${degrees} ${x} ${y})`}
    />
  );
  return (
    <g stroke={colour} strokeLinecap="round">
      <circle cx={x} cy={y} r={radius} fill="var(--s1)" strokeWidth={2} />
      {Array.from({ length: 12 }, (_, hour) => spoke(hour * 30, 0.8, 0.86, 1.5, hour))}
      {spoke(minutes / 2, 0, 0.45, 4)}
      {spoke(minutes * 6, 0, 0.7, 2.5)}
    </g>
  );
}
