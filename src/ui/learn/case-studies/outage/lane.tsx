import type { ReactNode } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { type OutageAxis, positionOnAxis } from './axis.ts';
import type { LaneSegment } from './cluster-lanes.ts';
import css from './outage.module.css';

const percent = (place: number) => `${(place * 100).toFixed(3)}%`;

/** From and to as CSS has them. */
export const spanStyle = (axis: OutageAxis, fromUs: number, toUs: number) => ({
  left: percent(positionOnAxis(axis, fromUs)),
  width: percent(positionOnAxis(axis, toUs) - positionOnAxis(axis, fromUs)),
});

interface BlockProps {
  readonly axis: OutageAxis;
  readonly fromUs: number;
  readonly toUs: number;
  /** `plain dark gone lost wait failed` */
  readonly look: string;
  readonly title: string;
  readonly children: ReactNode;
}

export function LaneBlock({ axis, fromUs, toUs, look, title, children }: BlockProps) {
  return (
    <li className={css.block} data-look={look} style={spanStyle(axis, fromUs, toUs)} title={title}>
      <span>{children}</span>
    </li>
  );
}

/** What was so for how long, in words that are cut where they find no room. */
export function Lane({
  label,
  axis,
  stretches,
}: {
  readonly label: string;
  readonly axis: OutageAxis;
  readonly stretches: readonly LaneSegment[];
}) {
  const t = useText();
  return (
    <ul className={css.lane} aria-label={label}>
      {stretches.map(({ fromUs, toUs, look, code, params }) => {
        const words = t.say({ code, params });
        return (
          <LaneBlock key={`${code} ${fromUs}`} {...{ axis, fromUs, toUs, look }} title={words}>
            {words}
          </LaneBlock>
        );
      })}
    </ul>
  );
}
