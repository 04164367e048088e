/** API objects are paper: a record, its dashed watch copy, and the tags that change its fields. */
import { type Size } from '../../diagram/geometry.ts';
import { mix } from './basics.tsx';

interface PaperProps extends Size {
  readonly fold: number;
  readonly colour: string;
  readonly isCopy?: boolean;
  readonly strokeWidth?: number;
}

/** Centred on the origin. */
export function Paper({ width, height, fold, colour, isCopy = false, strokeWidth = 2 }: PaperProps) {
  const [x, y, r] = [width / 2, height / 2, Math.min(5, width / 7)];
  const sheet = `M${r - x} ${-y}H${x - fold}L${x} ${fold - y}V${y - r}q0 ${r} ${-r} ${r}H${r - x}q${-r} 0 ${-r} ${-r}V${r - y}q0 ${-r} ${r} ${-r}Z`;
  return (
    <g stroke={colour}>
      <path
        d={sheet}
        fill={mix('var(--s1)', colour, isCopy ? 0.08 : 0.14)}
        strokeWidth={strokeWidth}
        strokeDasharray={isCopy ? '4 4.5' : undefined}
      />
      <path
        d={`M${x - fold} ${-y}v${fold - 2}q0 2 2 2H${x}Z`}
        fill={colour}
        fillOpacity={isCopy ? 0.45 : 1}
        strokeWidth={1}
      />
    </g>
  );
}
