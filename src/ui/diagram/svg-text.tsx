/** The page's SVG text. Each piece has a box or a width, which it cannot overflow. */
import type { ReactElement, SVGProps } from 'react';
import type { TextStyle } from './frame.ts';
import { centreOf, type Rect } from './geometry.ts';
import { clipText } from './measure-text.ts';

/** A frame's text, in the box that was measured for it. */
export function BoxText({
  text,
  style,
  rect,
}: {
  readonly text: string;
  readonly style: TextStyle;
  readonly rect: Rect;
}): ReactElement {
  return (
    <text
      x={rect.x}
      y={centreOf(rect).y + style.size * 0.355}
      fontSize={style.size}
      fontWeight={style.isBold ? 650 : 500}
      fontFamily={style.isMono ? 'var(--font-mono)' : 'var(--font-ui)'}
      fill={style.colour}
    >
      {text}
    </text>
  );
}

interface ChartLabelProps extends Omit<SVGProps<SVGTextElement>, 'children'> {
  readonly text: string;
  /** The width that the chart has left for it. */
  readonly room: number;
  /** The font size that the chart's style sheet gives it. */
  readonly size?: number;
}

/** A label in a panel's chart, such as a tick. It loses its end if it has too little room. */
export const ChartLabel = ({ text, room, size = 11, ...place }: ChartLabelProps): ReactElement => (
  <text {...place}>{clipText(text, { size }, room)}</text>
);
