/** The nodes as the scheduler sees them in its cache: whether the Pod fits, and what each one scores. */
import { type Box, column, row, wrapped } from '../../../diagram/box.ts';
import { mix } from '../../../diagram/frame.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Candidate, Ranking } from '../pose.ts';
import {
  bold,
  centred,
  GROUND,
  icon,
  LINE,
  noteBox,
  paragraph,
  QUIET,
  type Scale,
  SMALL,
  surface,
  TONES,
  tint,
  word,
} from './basics.ts';

/** A request may be many times a node's capacity. */
const OVERFLOW_MAX = 0.25;

const pluginColour = (i: number): string =>
  mix('var(--t2)', ['var(--w-http)', 'var(--w-etcd)', 'var(--w-raft)', 'var(--w-cri)'][i] ?? QUIET, 0.8);
const sumOf = (points: readonly number[] = []): number => points.reduce((sum, one) => sum + one, 0);

function usageTrack(
  { used, requested }: NonNullable<Candidate['usage']>,
  colour: string,
  width: number,
  height: number,
): Box {
  const taken = Math.min(1, used);
  const fitting = Math.min(requested, 1 - taken);
  const excess = Math.min(OVERFLOW_MAX, requested - fitting);
  return row(
    { width: width * (1 + OVERFLOW_MAX) },
    row(
      { width, paint: surface('var(--s3)', { stroke: LINE }) },
      row({ width: width * taken, height, paint: surface(LINE) }),
      row({
        width: width * fitting,
        height,
        paint: surface(tint(colour, 0.25), { stroke: colour, isDashed: true, strokeWidth: 2 }),
      }),
    ),
    excess > 0 &&
      row({
        width: width * excess,
        height,
        paint: surface(tint(TONES.bad), { stroke: TONES.bad, hatch: tint(TONES.bad, 0.5) }),
      }),
  );
}

function scoreBar(points: readonly number[], unit: number, { subject, label }: Scale): Box {
  const segments = points.map((value, i) => {
    const digits = bold(String(value), label, GROUND);
    return centred(
      { width: value * unit, height: subject * 1.5, paint: surface(pluginColour(i), { radius: 3 }) },
      points.length > 1 && digits.width + 4 < value * unit && digits,
    );
  });
  return row({ gap: 8 }, row({ gap: 1 }, ...segments), bold(String(sumOf(points)), subject));
}

export function rankingBox({ candidates, plugins, footnote, colour }: Ranking, scale: Scale): Box {
  const { subject, label, gap } = scale;
  const isSmall = scale === SMALL;
  const nameOf = ({ name }: Candidate) => bold(elide(name, 14), subject);
  const width = Math.max(0, ...candidates.map((one) => nameOf(one).width));
  const unit = (subject * (isSmall ? 8 : 18)) / Math.max(1, ...candidates.map(({ points }) => sumOf(points)));
  const line = (candidate: Candidate, i: number) => {
    const { name, usage, verdict, detail, points } = candidate;
    return row(
      {
        id: `candidate:${name}`,
        gap: gap * 2,
        padding: [gap - 1, gap * 2],
        paint: surface(GROUND, { stroke: LINE, isDashed: true, radius: 9 }),
      },
      !isSmall && icon('node', label, QUIET),
      row({ width }, nameOf(candidate)),
      row(
        { gap: gap * 2, cue: 0.6 + i * 0.06 },
        usage && usageTrack(usage, colour, subject * (isSmall ? 4 : 9), subject * 1.5),
        points && scoreBar(points, unit, scale),
        verdict && noteBox(verdict, subject, isSmall ? 22 : 30),
        !isSmall && detail !== '' && word(elide(detail, 36), label, 'var(--t2)'),
      ),
    );
  };
  const legend = plugins.map((plugin, i) =>
    row(
      { gap: 5 },
      row({ width: 12, height: 12, paint: surface(pluginColour(i), { radius: 3 }) }),
      word(plugin, label, 'var(--t2)'),
    ),
  );
  const widthMax = subject * (isSmall ? 22 : 38);
  return column(
    { gap },
    ...candidates.map(line),
    wrapped(widthMax, gap * 2, [
      ...legend,
      ...(footnote === '' ? [] : [paragraph(footnote, label, widthMax)]),
    ]),
  );
}
