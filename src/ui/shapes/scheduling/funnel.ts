/** A decision among many nodes: all are filtered, the feasible ones are ranked, and one wins. */

import { groupBy } from '../../../base/collections/group-by.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Candidate } from '../poses/close-up-pose.ts';
import {
  bold,
  clipped,
  GROUND,
  icon,
  INK,
  LINE,
  type Scale,
  SMALL,
  surface,
  TONES,
  word,
} from '../basics.ts';
import { candidateOptions, type DecisionStyle, verdictCue, verdictLine } from './candidates.ts';
import { scoreBar, scoreLegend, stageCue, totalOf } from './scores.ts';
import { thinTrackBox } from '../nodes/track.ts';

const REASONS_MAX = 3;

const heading = (count: number, label: string, colour: string, { subject }: Scale): Box =>
  row({ gap: 8 }, bold(String(count), subject * 1.6, colour), word(label, subject, 'var(--t2)'));

function binBox(candidate: Candidate, size: Size, cue: number, { pod, scale, view }: DecisionStyle): Box {
  const { name, track, verdict, barrier, isChosen } = candidate;
  const isWide = size.width > 200;
  const label =
    size.height >= 17 &&
    size.width >= 52 &&
    row(
      { width: isWide ? scale.label * 5 : 27, justify: 'end' },
      clipped(
        isWide ? elide(name, 9) : name.slice(name.lastIndexOf('-') + 1).slice(-3),
        isWide && size.height > 22 ? scale.label : SMALL.label,
        isWide ? scale.label * 5 : 27,
        'var(--t2)',
      ),
    );
  const mark = Math.min(scale.subject, size.height - 3, size.width - 6);
  const width = size.width - (label ? label.width : 0) - mark - 14;
  return row(
    {
      ...candidateOptions(candidate),
      ...size,
      ...(isChosen && { cue: stageCue(view, 'choose', 0) }),
      padding: [0, 3],
      gap: 3,
      paint: surface('transparent', isChosen ? { stroke: 'var(--now)', strokeWidth: 2 } : {}),
    },
    label,
    width > 20 &&
      thinTrackBox(
        track,
        { width, height: Math.min(34, size.height * 0.6) },
        barrier || verdict.tone === 'plain' ? undefined : pod.colour,
        cue,
      ),
    verdict.tone !== 'plain' && { ...icon(verdict.icon ?? verdict.tone, mark, TONES[verdict.tone]), cue },
  );
}

function binsBox({ width, height }: Size, style: DecisionStyle): Box {
  const { view } = style;
  const count = view.candidates.length;
  const columns = Math.max(1, Math.round(Math.sqrt((count * width) / height / (count > 30 ? 4 : 6))));
  const rows = Math.ceil(count / columns);
  const size = { width: Math.floor(width / columns), height: Math.min(64, Math.floor(height / rows)) };
  const bins = view.candidates.map((candidate, i) => binBox(candidate, size, verdictCue(view, i), style));
  return row(
    { align: 'start' },
    ...Array.from({ length: columns }, (_, i) => column({}, ...bins.slice(i * rows, (i + 1) * rows))),
  );
}

function rankingBox(
  feasible: readonly Candidate[],
  width: number,
  { view, scale, isStacked, fold }: DecisionStyle,
): Box {
  const count = Math.max(2, (isStacked ? 3 : 5) - fold);
  const height = scale.subject * 1.8;

  const ranked = feasible.toSorted(
    (a, b) => totalOf(b) - totalOf(a) || Number(b.isChosen) - Number(a.isChosen),
  );
  const nameWidth = scale.subject * 5.4;
  const line = (one: Candidate) =>
    row(
      {
        id: `rank:${one.name}`,
        height,
        padding: [0, 6],
        paint: surface(GROUND, {
          stroke: one.isChosen ? 'var(--now)' : LINE,
          strokeWidth: one.isChosen ? 2 : 1,
        }),
      },
      row({ width: nameWidth }, clipped(elide(one.name, 9), scale.subject, nameWidth, INK, true)),
      one.points.length > 0
        ? scoreBar(view, one, { width: width - nameWidth - 12, height: height - 6 })
        : verdictLine(one.verdict, scale.label, width - nameWidth - 12),
    );
  return column(
    { gap: 3 },
    ...ranked.slice(0, count).map(line),
    ranked.length > count && word(`+${ranked.length - count}`, scale.label),
  );
}

export function funnelBox(style: DecisionStyle): Box {
  const { view, scale, room, isStacked, fold } = style;
  const { candidates, words } = view;
  const gap = scale.padding * (isStacked ? 0.5 : 2.5);
  const width = isStacked ? room.width : (room.width - gap) * 0.44;
  const feasible = candidates.filter(({ verdict }) => verdict.tone === 'good');
  const shortlist = candidates.filter((one) => one.isChosen || feasible.includes(one));
  const reasons = [
    ...groupBy(
      candidates.filter((one) => !shortlist.includes(one)),
      ({ verdict }) => verdict.text,
    ),
  ]
    .toSorted(([, a], [, b]) => b.length - a.length)
    .slice(0, REASONS_MAX)
    .map(([reason, same]) =>
      verdictLine(
        { ...(same[0] as Candidate).verdict, text: `${same.length} × ${reason}` },
        scale.subject,
        width,
      ),
    );
  const result = column(
    { id: 'shortlist', width, gap: scale.gap, cue: stageCue(view, 'filter', 1) },
    heading(feasible.length, words.feasible, TONES[feasible.length > 0 ? 'good' : 'bad'], scale),
    rankingBox(shortlist, width, style),
    scoreLegend(view, scale, width, fold === 0 && !isStacked),
    SPACER,
    ...reasons,
  );
  const title = heading(candidates.length, words.nodes, INK, scale);
  const bins = isStacked
    ? {
        width,
        height: Math.max(Math.sqrt(candidates.length) * 14, room.height - title.height - result.height - gap),
      }
    : { width: room.width - width - gap, height: room.height - title.height };
  return (isStacked ? column : row)(
    { grow: 1, gap, align: 'stretch' },
    column({ width: bins.width }, title, binsBox(bins, style)),
    result,
  );
}
