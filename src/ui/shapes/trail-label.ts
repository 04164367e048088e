import { type Box, row } from '../diagram/box.ts';
import { bold, centred, GROUND, inkOf, type Scale, surface } from './basics.ts';

/** A trail's number and verb. */
export function trailLabel(index: number, verb: string, colour: string, { subject, label }: Scale): Box {
  const size = label + 5;
  return row(
    { padding: 3, gap: 4, paint: surface(GROUND, { stroke: colour, strokeWidth: 1.4, radius: size }) },
    centred(
      { width: size, height: size, paint: surface(inkOf(colour), { radius: size }) },
      bold(String(index + 1), Math.max(13, label - 1), GROUND),
    ),
    verb !== '' && bold(verb, (subject + label) / 2, inkOf(colour)),
    verb !== '' && row({ width: 1 }),
  );
}

/** For a trail without a number. */
export const verbLabel = (verb: string, colour: string, size: number): Box =>
  row(
    { padding: [3, 9], paint: surface(GROUND, { stroke: colour, strokeWidth: 1.4, radius: size }) },
    bold(verb, size, inkOf(colour)),
  );
