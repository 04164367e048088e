/** A node's score as a stacked bar, with one segment for each plugin. */

import { type Box, column, row, wrapped } from '../../diagram/box.ts';
import { mix } from '../../diagram/frame.ts';
import { lerp, type Size } from '../../diagram/geometry.ts';
import { elide, measureText } from '../../diagram/measure-text.ts';
import { CHANGE_SHARE, MOVED_AT } from '../../diagram/tween.ts';
import type { Candidate, DecisionStage, DecisionView } from '../poses/close-up-pose.ts';
import { bold, centred, clipped, GROUND, INK, QUIET, type Scale, SMALL, surface, word } from '../basics.ts';

/** Shades of one hue, because the other colours belong to apps and statuses. Neighbours differ in lightness. */
const SHADES = [
  { fill: mix('var(--w-http)', INK, 0.5), ink: 'var(--pill-ink)' },
  { fill: mix('var(--w-http)', GROUND, 0.5), ink: INK },
  { fill: mix(QUIET, INK, 0.7), ink: 'var(--pill-ink)' },
  { fill: mix(QUIET, GROUND, 0.55), ink: INK },
] as const;

const shadeOf = ({ plugins }: DecisionView, index: number): Readonly<Record<'fill' | 'ink', string>> =>
  plugins[index]?.isOwn
    ? { fill: 'var(--own)', ink: 'var(--bg)' }
    : (SHADES[index % SHADES.length] ?? SHADES[0]);

export const totalOf = ({ points }: Candidate): number => points.reduce((sum, { value }) => sum + value, 0);

/** The progress at which a share of a stage has played. The stages of a step take equal turns. */
export function stageCue({ plays }: DecisionView, stage: DecisionStage, share: number): number {
  const start = plays[0] === 'filter' ? MOVED_AT + 0.02 : 0.14;
  return plays.includes(stage) ? lerp(start, 0.8, (plays.indexOf(stage) + share) / plays.length) : MOVED_AT;
}

export function scoreBar(view: DecisionView, candidate: Candidate, { width, height }: Size): Box {
  const { name, points, isChosen } = candidate;
  const best = Math.max(1, ...view.candidates.map(totalOf));
  const sizeOf = (share: number) => Math.max(SMALL.label, height * share);
  const unit =
    (width -
      measureText('0'.repeat(String(best).length), { size: sizeOf(0.8), isBold: true }) -
      12 -
      2 * points.length) /
    best;
  const segments = points.map(({ value, text: product }, i) => {
    const [{ fill, ink }, cue] = [shadeOf(view, i), stageCue(view, 'score', i / points.length)];
    const digits = [product, String(value)]
      // The total is beside the bar, so a single segment says what it rewards.
      .map((one) => (points.length === 1 && one === String(value) ? (view.plugins[0]?.meaning ?? '') : one))
      .map((one) => bold(one, sizeOf(0.46), ink))
      .find((one) => one.width + 4 < value * unit);
    return centred(
      {
        id: `score:${name}:${i}`,
        cue,
        width: value * unit,
        height,
        paint: surface(fill, { radius: 4, isGrowing: true }),
      },
      digits && { ...digits, cue: cue + CHANGE_SHARE },
    );
  });
  return row({ id: `score:${name}`, gap: 10 }, row({ gap: 2 }, ...segments), {
    ...bold(String(totalOf(candidate)), sizeOf(isChosen ? 0.8 : 0.62), isChosen ? 'var(--now)' : 'var(--t2)'),
    cue: stageCue(view, 'score', 1),
  });
}

/** What each plugin rewards, and its name if there is room. */
export function scoreLegend(view: DecisionView, { label }: Scale, width: number, hasNames: boolean): Box {
  const entries = (isNamed: boolean) =>
    view.plugins.map(({ meaning, name }, i) =>
      row(
        { gap: 6, cue: stageCue(view, 'score', i / view.plugins.length) },
        row({ width: label, height: label, paint: surface(shadeOf(view, i).fill, { radius: 3 }) }),
        column(
          {},
          bold(elide(meaning, 24), isNamed ? label + 1 : label),
          isNamed && word(elide(name, 24), Math.max(SMALL.label, label - 2), 'var(--t2)'),
        ),
        row({ width: 6 }),
      ),
    );
  const named = row({ gap: 6 }, ...entries(true));
  return column(
    { id: 'legend', gap: 3 },
    hasNames && named.width <= width ? named : wrapped(width, 3, entries(false)),
    view.footnote !== '' && {
      ...clipped(view.footnote, Math.max(SMALL.label, label - 2), width),
      cue: stageCue(view, 'score', 1),
    },
  );
}
