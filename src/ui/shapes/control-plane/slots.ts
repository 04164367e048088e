/** A controller's comparison of the desired count with the dependents that it has. */
import { allOf, counted } from '../../../protocol/evidence.ts';
import { type Box, row, wrapped } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Slots } from '../poses/pose.ts';
import { recordPaint, sheetSurface } from '../things/record.ts';
import { bold, centred, code, icon, INK, inkOf, LARGE, type Scale, SMALL, TONES, word } from '../basics.ts';
import { barBox } from './reason.ts';

const SHEETS = { inRow: 10, max: 20 } as const;

/** Too many for their names. A surplus is crossed out, and a missing one is dashed. */
function sheetsBox({ desired, pods, colour, words, evidence }: Slots, scale: Scale): Box {
  const count = Math.max(desired, pods.length);
  const gap = pods.length - desired;
  const width = scale.subject * (count > 8 ? 1.15 : 1.5);
  const height = scale.subject * (count > SHEETS.inRow ? 1.1 : 2);
  const sheet = (i: number) =>
    centred(
      {
        id: `slot:${i}`,
        evidence: pods[i]?.evidence,
        width,
        height,
        paint:
          i >= pods.length
            ? { ...sheetSurface(TONES.warning, 0), isDashed: true }
            : i < desired
              ? sheetSurface(colour, 0.4)
              : sheetSurface(TONES.warning, 0.1),
      },
      i >= desired && icon('cross', scale.label, TONES.warning),
    );
  const style = { scale, colour, accent: TONES.warning, width: scale.subject * 13 };
  return centred(
    { gap: 2 },
    count > SHEETS.max
      ? barBox({ share: pods.length / count, limit: desired / count }, style)
      : wrapped(
          (width + 3) * Math.min(count, SHEETS.inRow),
          3,
          Array.from({ length: count }, (_, i) => sheet(i)),
        ),
    gap !== 0 && {
      ...bold(`${gap > 0 ? words.extra : words.empty} ×${Math.abs(gap)}`, scale.label, inkOf(TONES.warning)),
      evidence: allOf(evidence, counted(pods)),
    },
  );
}

export function slotsBox(slots: Slots, scale: Scale): Box {
  const { desired, pods, colour, words, evidence } = slots;
  const { subject, label } = scale;
  const count = Math.max(desired, pods.length);
  const slot = (i: number) => {
    const name = pods[i]?.name;
    const stroke = name === undefined || i >= desired ? TONES.warning : colour;
    return centred(
      {
        id: `slot:${i}`,
        evidence: pods[i]?.evidence ?? evidence,
        width: subject * (count < 4 && scale === LARGE ? 6 : 4.4),
        height: subject * 3,
        padding: [0, 4],
        paint:
          name === undefined
            ? { ...sheetSurface(stroke, 0), isDashed: true }
            : recordPaint({ colour: stroke }),
      },
      name !== undefined && i < desired && word('Pod', label, 'var(--t2)'),
      name === undefined
        ? bold(words.empty, label, inkOf(stroke))
        : code(elide(name, count > 1 ? 7 : 14), subject, inkOf(colour)),
      i >= desired && bold(words.extra, label, inkOf(stroke)),
    );
  };
  const tone = TONES[desired === pods.length ? 'good' : 'warning'];
  const figure = (value: string, name: string, ink: string) =>
    centred({}, bold(value, subject * 2.1, ink), word(name, label, 'var(--t2)'));
  return row(
    { gap: scale.gap, justify: 'centre' },
    count > (scale === SMALL ? 3 : 5)
      ? sheetsBox(slots, scale)
      : row({ gap: scale.gap }, ...Array.from({ length: count }, (_, i) => slot(i))),
    row({ width: scale === SMALL ? 0 : subject }),
    { ...figure(String(desired), words.desired, INK), evidence },
    figure(desired === pods.length ? '=' : '≠', '', tone),
    { ...figure(String(pods.length), words.actual, tone), evidence: counted(pods) },
  );
}
