/** A Reason: desired, verdict and actual. Both sides have the same shape. */
import { type Box, column, row, SPACER, text, wrapped } from '../../diagram/box.ts';
import { elide, MONO_ADVANCE_IN_EM, wrapText } from '../../diagram/measure-text.ts';
import type { Operand, ReasonView, Side } from '../poses/reason-pose.ts';
import { sheetSurface } from '../things/record.ts';
import {
  bold,
  centred,
  clipped,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  QUIET,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from '../basics.ts';

/** Narrower sheets become a bar. */
const SHEET = { widthMin: 12, countMin: 8 } as const;
const CELLS_MAX = 5;
const MARKS = {
  match: ['good', TONES.good],
  miss: ['bad', TONES.bad],
  waiting: ['standby', TONES.warning],
} as const;

interface SideStyle {
  readonly scale: Scale;
  readonly width: number;
  readonly colour: string;
  /** The verdict's colour on the actual side, and undefined on the desired one. */
  readonly accent: string | undefined;
}

type Of<Kind extends Operand['kind']> = Extract<Operand, { kind: Kind }>;

const figure = (content: string, { scale, accent }: SideStyle): Box =>
  bold(content, scale.subject * 1.6, accent ? inkOf(accent) : INK);

export function barBox(
  { share, limit }: Pick<Of<'bar'>, 'share' | 'limit'>,
  { scale, width, colour, accent = colour }: SideStyle,
): Box {
  const piece = (part: number, fill: string) =>
    part > 0 &&
    row({
      width: width * part - 2,
      height: scale.subject * 1.2,
      paint: surface(tint(fill, 0.4), { stroke: fill, radius: 3 }),
    });
  return row(
    { width, paint: surface(GROUND, { stroke: LINE, radius: 3 }) },
    row({ width: width * limit - 2 }, piece(Math.min(share, limit), colour)),
    row({ width: 2, height: scale.subject * 1.6, paint: surface(INK, { radius: 0 }) }),
    piece(share - limit, accent),
  );
}

function countBox({ count, slots, limit }: Of<'count'>, style: SideStyle): Box {
  const { scale, colour, accent = colour } = style;
  const number = figure(String(count), style);
  const width = style.width - number.width - scale.padding;
  const size = Math.min(scale.subject * 1.5, width / Math.max(1, slots) - 4);
  const sheet = (i: number) =>
    centred(
      {
        width: size,
        height: size * 1.25,
        paint:
          i >= count
            ? { ...sheetSurface(QUIET, 0), isDashed: true }
            : i < limit
              ? sheetSurface(colour, 0.4)
              : sheetSurface(accent, 0.1),
      },
      i >= limit && icon('cross', size * 0.8, accent),
    );
  return row(
    { gap: scale.padding },
    number,
    slots > SHEET.countMin && size < SHEET.widthMin
      ? barBox({ share: count / slots, limit: limit / slots }, { ...style, width })
      : row({ gap: 4 }, ...Array.from({ length: Math.max(count, limit) }, (_, i) => sheet(i))),
  );
}

function clockBox({ text: time, note, minutes }: Of<'clock'>, style: SideStyle): Box {
  const { scale, width, colour, accent } = style;
  const size = Math.min(scale.subject * 3.8, width * 0.34);
  const rest = width - size - scale.gap * 2;
  const digits = figure(time, style);
  return row(
    { gap: scale.gap * 2 },
    row({
      width: size,
      height: size,
      paint: { kind: 'clock', minutes, colour: accent ? INK : inkOf(colour) },
    }),
    column(
      {},
      digits.width > rest ? bold(time, scale.subject) : digits,
      clipped(note, scale.label, rest, 'var(--t2)'),
    ),
  );
}

function triesBox({ text: content, cells }: Of<'tries'>, { scale, width, accent }: SideStyle): Box {
  const shown = cells.slice(-CELLS_MAX);
  const size = Math.min(scale.subject * 3.4, (width - 4 * shown.length) / shown.length);
  const cell = (label: string) => {
    const ink = accent ? GROUND : 'var(--t2)';
    const value = bold(label, scale.subject, ink);
    return centred(
      {
        width: size,
        height: scale.subject * 2.1,
        paint: accent
          ? surface(accent)
          : surface(GROUND, { stroke: QUIET, strokeWidth: 1.6, isDashed: true }),
      },
      label === '' || value.width > size ? icon('cross', scale.label, ink) : value,
    );
  };
  return column(
    { gap: scale.gap },
    ...wrapText(content, { size: scale.subject, isBold: true }, width, 2).map((line) =>
      bold(line, scale.subject, accent ? inkOf(accent) : INK),
    ),
    row({ gap: 4 }, ...shown.map(cell)),
  );
}

/** A label has no good place for a break, so it shrinks further. */
const sizesOf = (name: string, { subject, label }: Scale): readonly number[] =>
  name.includes('=') ? [subject, label, SMALL.label] : [subject, label];

function entryBox(
  { name, value = '', mark, colour: own, marks = [] }: Of<'list'>['entries'][number],
  { scale, width, colour, accent }: SideStyle,
): Box {
  const hue = own ?? (accent ? undefined : colour);
  const [symbol, ink] = mark ? MARKS[mark] : [undefined, hue ?? QUIET];
  const room = width - 2 * scale.gap - (symbol ? scale.label + 4 : 0);
  const lettersAt = (size: number, taken = 0) => Math.floor((room - taken) / (size * MONO_ADVANCE_IN_EM));
  const pods = marks.slice(0, CELLS_MAX).map((one) => icon(MARKS[one][0], scale.label, MARKS[one][1]));
  const forms = [pods, []].map((icons) => row({ gap: 3 }, ...icons, word(value, scale.label, 'var(--t2)')));
  const note = forms.find((form) => name.length <= lettersAt(scale.label, form.width + 8));
  const taken = value !== '' && note ? note.width + 8 : 0;
  const size = sizesOf(name, scale).find((one) => name.length <= lettersAt(one, taken)) ?? scale.label;
  // A long image has its tag on a second line.
  const lines = name.length > lettersAt(size, taken) ? name.split(/(?=:[^:]+$)/) : [name];
  const nameInk = hue ? inkOf(hue) : INK;
  const title = column({}, ...lines.map((line) => code(elide(line, lettersAt(size, taken)), size, nameInk)));
  return row(
    { gap: 4, padding: [1, scale.gap], paint: surface(tint(ink, 0.12), { stroke: tint(ink, 0.6) }) },
    symbol && icon(symbol, scale.label, ink),
    ...(value === ''
      ? [title]
      : note
        ? [title, SPACER, note]
        : [column({}, title, clipped(value, scale.label, room, 'var(--t2)'))]),
  );
}

function listBox({ entries, rest }: Of<'list'>, style: SideStyle): Box {
  const { scale, width, accent } = style;
  if (entries.length > 0)
    return column(
      { gap: 3 },
      ...entries.map((entry) => entryBox(entry, style)),
      rest !== '' && word(rest, scale.label, 'var(--t2)'),
    );
  return centred(
    {
      height: scale.subject * 2.4,
      paint: surface(GROUND, { stroke: accent ?? QUIET, strokeWidth: 1.6, isDashed: true }),
    },
    clipped(rest, scale.subject, width - 8, accent ? inkOf(accent) : 'var(--t2)', true),
  );
}

function operandBox(operand: Operand, style: SideStyle): Box {
  switch (operand.kind) {
    case 'count':
      return countBox(operand, style);
    case 'bar':
      return column({ gap: 2 }, figure(operand.text, style), barBox(operand, style));
    case 'clock':
      return clockBox(operand, style);
    case 'tries':
      return triesBox(operand, style);
    case 'list':
      return listBox(operand, style);
  }
}

function sideBox(id: string, { title, source, operand }: Side, outer: SideStyle): Box {
  const { scale } = outer;
  const padding = scale.gap + 2;
  const width = outer.width - 2 * padding;
  const heading = bold(title, scale.label);
  const note = clipped(source, scale.label, width, 'var(--t2)');
  return column(
    {
      id,
      grow: 1,
      width: outer.width,
      gap: scale.gap,
      padding: [scale.gap, padding],
      paint: surface(tint(QUIET, 0.08), { radius: 10 }),
    },
    heading.width + note.width + 6 > width ? column({}, heading, note) : row({}, heading, SPACER, note),
    column({ grow: 1, justify: 'centre' }, operandBox(operand, { ...outer, width })),
  );
}

function verdictBox(
  { symbol, tone, finding, action }: ReasonView['verdict'],
  scale: Scale,
  width: number,
  isBelow: boolean,
): Box {
  const [colour, size] = [TONES[tone], scale.subject * 2.3];
  const badge = centred(
    {
      width: size,
      height: size,
      paint: surface(tint(colour, 0.16), { stroke: colour, strokeWidth: 2.4, radius: size }),
    },
    symbol === 'wait' || symbol === 'due'
      ? icon(symbol === 'wait' ? 'standby' : 'alert', scale.subject * 1.2, inkOf(colour))
      : bold(symbol, scale.subject * 1.6, inkOf(colour)),
  );
  const linesOf = (content: string, ink: string) => {
    const font = { size: scale.label, colour: ink, isBold: true };
    return wrapText(content, font, isBelow ? width - size - 8 : width, 2).map((line) => text(line, font));
  };
  const lines = [...linesOf(finding, inkOf(colour)), ...linesOf(action, INK)];
  if (isBelow) return row({ gap: 8, justify: 'centre' }, badge, column({}, ...lines));
  const arm = row({ grow: 1, height: 2, paint: surface(colour, { radius: 0 }) });
  return column({ width, gap: 4, justify: 'centre' }, row({}, arm, badge, arm), centred({}, ...lines));
}

/** The verdict appears at `cue`. Without room between the sides, it goes below them. */
export function reasonBox(
  { colour, desired, actual, verdict, isBrief, evidence }: ReasonView,
  scale: Scale,
  width: number,
  cue: number,
): Box {
  if (isBrief) {
    const finding = bold(verdict.finding, scale.label, inkOf(TONES[verdict.tone]));
    const action = row({ gap: 6 }, icon('plain', scale.label, INK), bold(verdict.action, scale.label));
    return { ...wrapped(width, 6, [finding, action]), id: 'verdict', cue, evidence };
  }
  const isBelow = width < scale.subject * 30;
  const between = isBelow ? scale.gap : Math.round(width * 0.23);
  const style = { scale, colour, width: Math.floor((width - between) / 2) };
  const result = {
    ...verdictBox(verdict, scale, isBelow ? width : between, isBelow),
    id: 'verdict',
    cue,
    evidence,
  };
  const sides = row(
    { align: 'stretch', grow: 1 },
    { ...sideBox('desired', desired, { ...style, accent: undefined }), evidence },
    isBelow ? row({ width: between }) : result,
    { ...sideBox('actual', actual, { ...style, accent: TONES[verdict.tone] }), evidence },
  );
  return column({ gap: scale.gap, grow: 1 }, sides, isBelow && result);
}
