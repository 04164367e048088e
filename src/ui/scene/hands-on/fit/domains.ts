/** Topology spread: each domain is a stack of matching Pods, under a line that no stack may pass. */
import { SPACER, arrange, column, placeAt, row, type Box } from '../../../diagram/box.ts';
import type { Item } from '../../../diagram/frame.ts';
import { point, rect, type Size } from '../../../diagram/geometry.ts';
import {
  INK,
  LARGE,
  MEDIUM,
  QUIET,
  TONES,
  bold,
  centred,
  clipped,
  icon,
  inkOf,
  surface,
  tint,
  word,
} from '../../stage/shapes/basics.ts';
import { verdictLine } from '../../stage/shapes/candidates.ts';
import { barrierPaint, markBox, postBox } from '../../stage/shapes/marks.ts';
import { blankBlock, ghostBox, trackBlockBox } from '../../stage/shapes/track.ts';
import type { DomainView, DomainsView, FitPose } from './fit-pose.ts';

const AXIS_WIDTH = 104;
const FOOT_HEIGHT = 58;
const HEAD_HEIGHT = 58;
const GAP = 10;
/** Lower blocks merge into one. */
const PITCH_MIN = 12;

function domainBox(domain: DomainView, pod: FitPose['pod'], width: number, pitch: number): Box {
  const { name, count, countText, nodes, isCounted, barrier, isOverLimit, verdicts } = domain;
  const inner = width - 20;
  const size = { width: inner, height: Math.max(PITCH_MIN, pitch) - 6 };
  const level = (box: Box) => column({ padding: [3, 0] }, box);
  const block = (i: number, label: string, height: number) =>
    level(
      trackBlockBox(
        { ...blankBlock(`${name}:${i}`, 0, pod.colour), name: label, emphasis: 'normal' },
        { width: inner, height },
        LARGE,
      ),
    );
  const stack =
    pitch >= PITCH_MIN || count === 0
      ? Array.from({ length: count }, (_, i) => block(i, pod.name, size.height))
      : [block(0, `×${count}`, Math.max(1, count * pitch - 6))];
  const tried = barrier
    ? row(
        {},
        postBox(barrier, size.height),
        row({ grow: 1, height: size.height, paint: barrierPaint(barrier) }),
        postBox(barrier, size.height),
      )
    : ghostBox(`tried:${name}`, pod.name, isOverLimit ? TONES.bad : pod.colour, size, LARGE);
  const mark = verdicts.find((one) => one.mark)?.mark;
  const colour = barrier && isCounted ? TONES.warning : QUIET;
  return column(
    {
      id: `domain:${name}`,
      width,
      padding: [0, 10],
      paint: surface(tint(colour, isCounted ? 0.07 : 0), {
        radius: 13,
        stroke: tint(colour, 0.6),
        isDashed: !isCounted,
      }),
    },
    centred(
      { height: HEAD_HEIGHT },
      clipped(name, 19, inner, INK, true),
      clipped(countText, 15, inner, inkOf(colour), true),
    ),
    centred({ gap: 3 }, ...verdicts.map((verdict) => verdictLine(verdict, 17, inner))),
    SPACER,
    level(tried),
    ...stack,
    centred(
      { height: FOOT_HEIGHT, gap: 3 },
      row({ gap: 6 }, icon('node', 16, INK), clipped(nodes, 15, inner - 22, INK, true)),
      mark && markBox({ ...mark, state: mark.kind === 'taint' ? 'set' : 'missing' }, MEDIUM.label, inner),
    ),
  );
}

export function domainItems(
  { domains, fewest, limit, words }: DomainsView,
  pod: FitPose['pod'],
  area: Size,
): readonly Item[] {
  const levels = Math.max(limit, ...domains.map(({ count }) => count + 1));
  const taken =
    HEAD_HEIGHT + FOOT_HEIGHT + 25 * Math.max(...domains.map(({ verdicts }) => verdicts.length)) + 16;
  const pitch = Math.min(96, Math.max(120, area.height - taken) / levels);
  const width = (area.width - AXIS_WIDTH - 2) / domains.length - GAP;
  const root = row(
    { ...area, id: 'domains', gap: GAP, padding: 1, align: 'stretch' },
    row({ width: AXIS_WIDTH }),
    ...domains.map((domain) => domainBox(domain, pod, width, pitch)),
  );
  const yOf = (count: number) => root.height - 1 - FOOT_HEIGHT - count * pitch;
  const label = (id: string, box: Box, y: number) =>
    placeAt(row({ id }, box), point(AXIS_WIDTH - 6 - box.width / 2, y));
  const line = (id: string, y: number, height: number, colour: string) =>
    arrange(
      row({ id, paint: surface(colour) }),
      rect(AXIS_WIDTH, y - height / 2, root.width - AXIS_WIDTH, height),
    );
  const [low, high] = [yOf(fewest), yOf(limit)];
  return [
    ...arrange(root, rect(0, 0, root.width, root.height)),
    ...line('fewest', low, 1.5, TONES.plain),
    ...line('limit', high, 3, INK),
    ...label('fewest-label', bold(words.fewest, 17, inkOf(TONES.warning)), Math.max(low, high + 22)),
    ...label('limit-label', bold(words.limit, 17), high),
    ...(low - high > 44 ? label('skew', word(words.skew, MEDIUM.label, 'var(--t2)'), (low + high) / 2) : []),
  ];
}
