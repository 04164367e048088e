import { type Evidence, isInferred } from '../../protocol/evidence.ts';
import { type Box, row } from '../diagram/box.ts';
import { bold, centred, GROUND, inkOf, type Scale, surface } from './basics.ts';

/** For a trail without a number. */
export const verbLabel = (verb: string, colour: string, size: number, evidence: Evidence | undefined): Box =>
  row(
    {
      evidence,
      padding: [3, 9],
      paint: surface(GROUND, {
        stroke: colour,
        strokeWidth: 1.4,
        radius: size,
        ...(isInferred(evidence) && { isDashed: true }),
      }),
    },
    bold(verb, size, inkOf(colour)),
  );

/** A trail's number and verb. An inference has no number. A label that is only measured needs no evidence. */
export function trailLabel(
  index: number,
  verb: string,
  colour: string,
  { subject, label }: Scale,
  evidence: Evidence | undefined,
): Box {
  if (isInferred(evidence))
    return verb === '' ? row({}) : verbLabel(verb, colour, (subject + label) / 2, evidence);
  const size = label + 5;
  return row(
    {
      evidence,
      padding: 3,
      gap: 4,
      paint: surface(GROUND, { stroke: colour, strokeWidth: 1.4, radius: size }),
    },
    centred(
      { width: size, height: size, paint: surface(inkOf(colour), { radius: size }) },
      bold(String(index + 1), Math.max(13, label - 1), GROUND),
    ),
    verb !== '' && bold(verb, (subject + label) / 2, inkOf(colour)),
    verb !== '' && row({ width: 1 }),
  );
}
