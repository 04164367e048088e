/** A decision among a few nodes: the Pod is tried on each, and its verdict or score is beside it or below it. */

import {
  type Box,
  type BoxOptions,
  type Child,
  column,
  firstFitting,
  row,
  SPACER,
  wrapped,
} from '../../diagram/box.ts';
import { mix } from '../../diagram/frame.ts';
import { clamp, type Size } from '../../diagram/geometry.ts';
import { measureText } from '../../diagram/measure-text.ts';
import { CHANGE_SHARE, MOVED_AT } from '../../diagram/tween.ts';
import {
  type Candidate,
  CANDIDATE_ROWS_MAX,
  type CloseUp,
  type DecisionView,
  type Switch,
} from '../poses/close-up-pose.ts';
import type { Note } from '../poses/pose.ts';
import { nodeShape, nodeTarget, nodeTitle } from '../things/node.ts';
import type { PanelLook } from '../things/panel.ts';
import {
  bold,
  centred,
  clipped,
  type Fit,
  icon,
  INK,
  paragraph,
  QUIET,
  type Scale,
  SMALL,
  surface,
  TONES,
  word,
} from '../basics.ts';
import { scoreBar, scoreLegend, stageCue } from './scores.ts';
import { factorBox, OVERFLOW_MAX, thinTrackBox, trackBlockBox, trackBox, usedOf } from '../nodes/track.ts';
import { trackInsetOf, withUnsized } from '../nodes/tracked-node.ts';

export interface DecisionStyle extends Fit {
  readonly view: DecisionView;
  readonly pod: CloseUp['pod'];
  readonly room: Size;
}

const cardWidthOf = ({ room, isStacked }: DecisionStyle): number =>
  isStacked ? room.width : room.width * 0.5;

export const candidateTrackWidth = (style: DecisionStyle): number =>
  (cardWidthOf(style) - trackInsetOf(style.scale) * 2) / (1 + OVERFLOW_MAX);

const SPILL_MAX = 0.3;

export const spillId = (node: string): string => `spill:${node}`;

/** Where there is room, an overflow runs on to scale, and the verdict gives way. */
const spillOf = ({ track, verdict }: Candidate, { isRoomy }: DecisionStyle): number =>
  isRoomy && verdict.tone === 'bad'
    ? clamp(usedOf(track) + track.request - track.length - OVERFLOW_MAX, 0, SPILL_MAX)
    : 0;

/** When the Pod lands on a node, and the verdict appears. */
export const verdictCue = (view: DecisionView, index: number): number =>
  stageCue(view, 'filter', (index + 1) / view.candidates.length);

export const candidateOptions = ({ name, verdict }: Candidate, look: PanelLook = {}): BoxOptions => ({
  ...nodeShape(name, look),
  target: nodeTarget(name, verdict.text),
});

export function verdictLine({ text: title, tone, icon: own }: Note, size: number, width: number): Box {
  const room = width - size * 1.4;
  const fitting = clamp((room - 1) / measureText(title, { size: 1, isBold: true }), SMALL.label, size);
  return row(
    { gap: size * 0.3 },
    tone !== 'plain' && icon(own ?? tone, size * 1.1, TONES[tone]),
    clipped(title, fitting, room, TONES[tone], true),
  );
}

const checksBox = (checks: readonly string[], size: number, width: number): Child =>
  checks.length > 0 &&
  row(
    { padding: [4, 0] },
    wrapped(
      width,
      6,
      checks.map((check) => row({ gap: 3 }, icon('check', size, TONES.good), word(check, size, 'var(--t2)'))),
    ),
  );

function outcomeBox(
  candidate: Candidate,
  width: number,
  cue: number,
  { view, scale, isStacked, isRoomy, fold }: DecisionStyle,
): Box {
  const { name, verdict, detail, checks, points, victims } = candidate;
  const { subject, label } = scale;
  if (points.length > 0)
    return scoreBar(view, candidate, { width, height: subject * (isStacked ? 1.7 - fold * 0.15 : 2.4) });
  const gone = victims
    .slice(0, isStacked ? 1 : 2)
    .map((block) => trackBlockBox(block, { width: width * 0.2, height: subject * 2.2 }, scale));
  const room = width - gone.length * (width * 0.2 + 8);
  const size = isStacked || view.result?.tone === 'good' ? subject : subject * 1.2;
  return row(
    { gap: 8 },
    ...gone,
    column(
      { id: `verdict:${name}`, cue },
      verdictLine(verdict, size, room),
      candidate.error && verdictLine(candidate.error, label, room),
      isRoomy && checksBox(checks, label, room),
      detail !== '' &&
        !(isStacked && fold === 2) &&
        paragraph(detail, isStacked ? SMALL.label : label * 1.1, room, 'var(--t2)'),
    ),
  );
}

const switchBox = ({ id, text: name, isOn }: Switch, { label }: Scale): Box =>
  centred(
    {
      id,
      padding: [0, label * 0.8],
      height: label + 12,
      paint: surface(isOn ? TONES.warning : 'var(--s3)', {
        radius: label,
        stroke: isOn ? TONES.warning : 'var(--line3)',
      }),
    },
    word(name, label, isOn ? 'var(--pill-ink)' : INK),
  );

function standingBox({ standing, isChosen }: Candidate, form: number, { view, scale }: DecisionStyle): Child {
  const [text, ink] = [standing?.texts[form], isChosen ? 'var(--nowink)' : INK];
  return (
    text !== undefined &&
    row(
      {
        gap: 5,
        padding: [0, 9],
        cue: stageCue(view, 'choose', 0),
        paint: surface(isChosen ? 'var(--now)' : 'var(--s3)', { radius: scale.label }),
      },
      isChosen && icon(standing?.isRandom ? 'random' : 'check', scale.label, ink),
      bold(text, (scale.subject + scale.label) / 2, ink),
    )
  );
}

function headerBox(candidate: Candidate, width: number, style: DecisionStyle): Box {
  const [{ name, facts, free, switches }, { scale }] = [candidate, style];
  const title = nodeTitle(name, scale.subject);
  if (switches.length > 0)
    return row({ gap: 6 }, title, SPACER, ...switches.map((one) => switchBox(one, scale)));
  const chip =
    facts !== '' &&
    row(
      { padding: [1, 8], paint: surface('var(--s3)', { stroke: 'var(--line3)', radius: 12 }) },
      clipped(facts, scale.label, width - title.width - 32, INK),
    );
  return firstFitting(
    [
      [0, free],
      [1, free],
      [0, ''],
      [1, ''],
      [2, ''],
    ] as const,
    { width },
    ([form, amount]) =>
      row(
        { gap: 8 },
        title,
        chip,
        standingBox(candidate, form, style),
        SPACER,
        amount !== '' && word(amount, scale.label, 'var(--t2)'),
      ),
  );
}

/** An overflow shows by itself why the Pod is rejected. */
const trialColour = ({ verdict, track, isChosen }: Candidate, { view, pod }: DecisionStyle): string =>
  verdict.tone === 'bad' && usedOf(track) + track.request <= track.length + 1e-6
    ? TONES.bad
    : view.result?.tone === 'good' && !isChosen
      ? mix(pod.colour, QUIET, 0.7)
      : pod.colour;

function candidateCard(candidate: Candidate, cue: number, style: DecisionStyle): Box {
  const { name, track, gauges, unsized, verdict, barrier, isChosen } = candidate;
  const { view, pod, scale, isStacked, fold } = style;
  const inset = trackInsetOf(scale);
  const [width, trackWidth] = [cardWidthOf(style) - 2 * inset, candidateTrackWidth(style)];
  const isTried = verdict.tone !== 'plain';
  const colour = trialColour(candidate, style);
  const gaugeBoxes = gauges.map((gauge) => {
    const label = word(gauge.name, Math.max(SMALL.label, scale.label - 1));
    const factor = isTried && factorBox(gauge.track, scale.label);
    // A single gauge has room beside it.
    const taken = factor && gauges.length > 1 ? factor.width + 6 : 0;
    return row(
      { id: `gauge:${name}:${gauge.name}`, gap: 6 },
      label,
      thinTrackBox(
        gauge.track,
        {
          width: trackWidth / Math.max(1.4, gauges.length) - label.width - 6 - taken,
          height: scale.label * 0.7,
        },
        isTried ? pod.colour : undefined,
        cue,
      ),
      factor && { ...factor, cue },
    );
  });
  return column(
    {
      ...candidateOptions(candidate, {
        emphasis: view.result && !isChosen ? 'muted' : 'normal',
        outline: isChosen && 'var(--now)',
      }),
      width: cardWidthOf(style),
      padding: [scale.gap, inset],
      gap: scale.gap - 2,
      justify: 'centre',
      cue: stageCue(view, 'choose', 0),
    },
    column(
      { cue: MOVED_AT - CHANGE_SHARE, gap: scale.gap - 2 },
      headerBox(candidate, width, style),
      trackBox(
        name,
        { ...track, barrier },
        { width: trackWidth, height: scale.subject * ((isStacked ? 2.3 : 2.7) - fold * 0.3) },
        scale,
        cue,
        isTried ? { name: pod.app, colour, spill: spillOf(candidate, style) } : undefined,
      ),
      fold < 2 &&
        withUnsized(
          row(
            { gap: 6 },
            ...(gauges.length > 0
              ? gaugeBoxes
              : unsized.slice(0, 1).map(() => word(view.words.unsized, scale.label))),
          ),
          unsized,
          width,
          { scale, cue },
        ),
    ),
    isStacked &&
      column({ height: fold === 2 ? 20 : 37, justify: 'centre' }, outcomeBox(candidate, width, cue, style)),
  );
}

export function candidateRows(style: DecisionStyle): Box {
  const { view, scale, room, isStacked, fold } = style;
  const gap = scale.padding * 2;
  const width = isStacked ? room.width : room.width - cardWidthOf(style) - gap;
  const legend = scoreLegend(view, scale, width, fold === 0);
  const lastScored = view.candidates.findLast(({ points }) => points.length > 0);
  const rows = view.candidates.map((candidate, i) => {
    const card = candidateCard(candidate, verdictCue(view, i), style);
    const spill = row({
      id: spillId(candidate.name),
      width: spillOf(candidate, style) * candidateTrackWidth(style),
    });
    const outcome =
      !isStacked &&
      column(
        { gap: scale.gap * 1.6, justify: 'centre' },
        row({}, spill, outcomeBox(candidate, width - spill.width, verdictCue(view, i), style)),
        candidate === lastScored && legend,
      );
    // High enough for the legend, so that scoring moves no card.
    return row(
      { gap, height: isStacked || fold > 0 ? 0 : scale.subject * 6.2, grow: 1, align: 'stretch' },
      card,
      outcome,
    );
  });
  const missing = CANDIDATE_ROWS_MAX - rows.length;
  return column(
    { grow: 1, gap: scale.gap * (isStacked ? 1 : 1.6) },
    ...rows,
    isStacked && column({ height: fold === 0 ? 55 : 0 }, legend),
    missing > 0 && row({ grow: missing * 4 }),
  );
}
