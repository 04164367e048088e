/** A controller's comparison of the desired count with the dependents that it has. */
import { type Box, row } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Slots } from '../poses/pose.ts';
import { recordPaint, sheetSurface } from '../things/record.ts';
import { bold, centred, code, icon, INK, inkOf, LARGE, type Scale, SMALL, TONES, word } from '../basics.ts';
import { bar } from '../records/record.ts';

const SLOTS_MAX = 8;

export function slotsBox({ desired, names, colour, words }: Slots, scale: Scale): Box {
  const { subject, label } = scale;
  const count = Math.max(desired, names.length);
  const hasText = count <= (scale === SMALL ? 3 : 5);
  const slot = (i: number) => {
    const name = names[i];
    const stroke = name === undefined || i >= desired ? TONES.warning : colour;
    return centred(
      {
        id: `slot:${i}`,
        width: subject * (hasText ? (count < 4 && scale === LARGE ? 6 : 4.4) : 1.5),
        height: subject * 3,
        padding: [0, 4],
        paint:
          name === undefined
            ? { ...sheetSurface(stroke, 0), isDashed: true }
            : recordPaint({ colour: stroke }),
      },
      hasText && name !== undefined && i < desired && word('Pod', label, 'var(--t2)'),
      hasText &&
        (name === undefined
          ? bold(words.empty, label, inkOf(stroke))
          : code(elide(name, count > 1 ? 7 : 14), subject, inkOf(colour))),
      i >= desired && (hasText ? bold(words.extra, label, inkOf(stroke)) : icon('cross', label, stroke)),
    );
  };
  const tone = TONES[desired === names.length ? 'good' : 'warning'];
  const figure = (value: string, name: string, ink: string) =>
    centred({}, bold(value, subject * 2.1, ink), word(name, label, 'var(--t2)'));
  return row(
    { gap: scale.gap, justify: 'centre' },
    count > SLOTS_MAX
      ? bar(Math.min(desired, names.length) / count, subject * 13, subject * 2, colour)
      : row({ gap: scale.gap }, ...Array.from({ length: count }, (_, i) => slot(i))),
    row({ width: scale === SMALL ? 0 : subject }),
    figure(String(desired), words.desired, INK),
    figure(desired === names.length ? '=' : '≠', '', tone),
    figure(String(names.length), words.actual, tone),
  );
}
