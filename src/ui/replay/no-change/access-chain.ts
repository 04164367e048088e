/** The links from a user to a permission, one below the other. */
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import {
  clipped,
  code,
  failureMark,
  GROUND,
  INK,
  inkOf,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { ChainLink } from '../../shapes/poses/pose.ts';
import { textSizeOf } from './boxes.ts';

const LINK_COLOUR = 'var(--w-http)';

function linkBox(
  { kind, name, isMissing, record }: ChainLink,
  isRecord: boolean,
  scale: Scale,
  isWide: boolean,
): Box {
  const colour = isMissing ? TONES.bad : LINK_COLOUR;
  return (isWide ? column : row)(
    {
      padding: [isWide ? scale.gap : 1, scale.padding],
      gap: isWide ? 0 : scale.gap,
      width: scale.subject * 12,
      evidence: record,
      paint: {
        kind: isRecord ? 'paper' : 'rect',
        radius: 8,
        fill: isMissing ? GROUND : tint(colour),
        stroke: colour,
        strokeWidth: isWide ? 2 : 1.4,
        isDashed: isMissing,
      },
    },
    word(kind, scale.label, 'var(--t2)'),
    !isWide && SPACER,
    code(elide(name, isWide ? 24 : 18), textSizeOf(scale), inkOf(colour)),
  );
}

export function chainBox(chain: readonly ChainLink[], title: string, scale: Scale, isWide: boolean): Box {
  const joint = (isBroken: boolean) =>
    row(
      { justify: 'centre', height: scale.subject * 1.2 },
      isBroken
        ? failureMark(scale.label)
        : row({ width: 3, height: scale.subject * 1.2, paint: surface(LINK_COLOUR, { radius: 0 }) }),
    );
  return column(
    { gap: isWide ? 0 : 2 },
    isWide && row({ padding: [scale.gap, 0] }, clipped(title, scale.label, scale.subject * 12, INK, true)),
    ...chain.flatMap((link, i) => [
      isWide && i > 0 && joint(link.isMissing || chain[i - 1]?.isMissing === true),
      linkBox(link, i > 0 && i < chain.length - 1, scale, isWide),
    ]),
  );
}
