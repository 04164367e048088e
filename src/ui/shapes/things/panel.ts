/** The surface and the title that nodes, etcd and the other components share. */
import { type Box, row } from '../../diagram/box.ts';
import type { Surface } from '../../diagram/frame.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Emphasis } from '../poses/cluster-pose.ts';
import { bold, icon, INK, LINE, panelSurface, tint, TONES } from '../basics.ts';
import type { IconName } from '../icons.ts';

export interface PanelLook {
  /** Left out in pictures whose panels are all equally prominent. */
  readonly emphasis?: Emphasis | undefined;
  readonly isBroken?: boolean;
  /** The colour that marks it as chosen or pointed at. */
  readonly outline?: string | false;
  /** It is one cell of many. */
  readonly isSmall?: boolean;
}

const EMPHASES: Readonly<Record<Emphasis, Partial<Surface>>> = {
  subject: { fill: 'var(--s2)', stroke: 'var(--t2)', strokeWidth: 2 },
  normal: { fill: 'var(--s2)', stroke: LINE, strokeWidth: 1.3 },
  muted: {},
};

export const panelPaint = ({ emphasis, isBroken, outline, isSmall }: PanelLook): Surface => ({
  ...panelSurface(emphasis !== 'muted'),
  ...(emphasis && EMPHASES[emphasis]),
  ...(isBroken && { stroke: TONES.bad, strokeWidth: 1.8, fill: tint(TONES.bad, 0.05) }),
  ...(outline && { stroke: outline, strokeWidth: 3 }),
  ...(isSmall && { radius: 5 }),
});

export interface TitleStyle {
  readonly colour?: string;
  readonly hasIcon?: boolean;
  readonly lettersMax?: number;
}

export const panelTitle = (
  symbol: IconName,
  name: string,
  size: number,
  { colour = INK, hasIcon = true, lettersMax = 32 }: TitleStyle = {},
): Box =>
  row(
    { gap: Math.min(6, size * 0.3) },
    hasIcon && icon(symbol, size, colour),
    bold(elide(name, lettersMax), size, colour),
  );
