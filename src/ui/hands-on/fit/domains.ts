/** Topology spread: each domain is a stack of matching Pods, under a line that no stack may pass. */
import { counted, type Evidence } from '../../../protocol/evidence.ts';
import type { Explanation, SpreadCounts } from '../../../scheduling/explanation.ts';
import { SPACER, arrange, column, placeAt, row, type Box } from '../../diagram/box.ts';
import type { Item } from '../../diagram/frame.ts';
import { point, rect, type Size } from '../../diagram/geometry.ts';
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
  FADED,
  LINE,
} from '../../shapes/basics.ts';
import { verdictLine } from '../../shapes/scheduling/candidates.ts';
import { barrierPaint, markBox, postBox } from '../../shapes/nodes/marks.ts';
import { blankBlock, ghostBox, trackBlockBox, OVERFLOW_SURFACE } from '../../shapes/nodes/track.ts';
import type { DomainView, DomainsView, FitPose } from './fit-pose.ts';

const AXIS_WIDTH = 104;
const FOOT_HEIGHT = 58;
const HEAD_HEIGHT = 58;
const GAP = 10;
/** Lower blocks merge into one. */
const PITCH_MIN = 12;

function domainBox(
  domain: DomainView,
  pod: FitPose['pod'],
  width: number,
  pitch: number,
  limit: number,
): Box {
  const { name, count, pods, countText, nodes, isCounted, barrier, isOverLimit, isChosen, verdicts } = domain;
  const inner = width - 20;
  const size = { width: inner, height: Math.max(PITCH_MIN, pitch) - 6 };
  const level = (box: Box) => column({ padding: [3, 0] }, box);
  const block = (i: number, label: string, height: number, evidence: Evidence) =>
    level(
      trackBlockBox(
        { ...blankBlock(`${name}:${i}`, 0, pod.colour, evidence), name: label, emphasis: 'normal' },
        { width: inner, height },
        LARGE,
      ),
    );
  const stack =
    pitch >= PITCH_MIN || count === 0
      ? pods.map(({ evidence }, i) => block(i, pod.name, size.height, evidence))
      : [block(0, `×${count}`, Math.max(1, count * pitch - 6), counted(pods))];
  const tried = barrier
    ? row(
        {},
        postBox(barrier, size.height),
        row({ grow: 1, height: size.height, paint: barrierPaint(barrier) }),
        postBox(barrier, size.height),
      )
    : {
        ...ghostBox(`tried:${name}`, pod.name, isOverLimit ? TONES.bad : pod.colour, size, LARGE),
        evidence: pod.evidence,
        ...(isOverLimit && {
          paint: {
            ...OVERFLOW_SURFACE,
            hatch: tint(TONES.bad, 0.28),
            radius: 6,
            isDashed: true,
            isGrowing: false,
          },
        }),
      };
  const { mark, detail = '' } = verdicts.find((one) => one.mark) ?? {};
  const colour = isChosen ? TONES.good : barrier && isCounted ? TONES.warning : QUIET;
  return column(
    {
      id: `domain:${name}`,
      width,
      padding: [0, 10],
      opacity: isCounted ? undefined : FADED,
      paint: surface(tint(colour, isCounted ? 0.07 : 0), {
        radius: 13,
        stroke: tint(colour, 0.6),
        isDashed: !isCounted,
      }),
    },
    centred({ height: HEAD_HEIGHT, opacity: 1 }, clipped(name, 19, inner, INK, true), {
      ...clipped(countText, 15, inner, inkOf(colour), true),
      evidence: counted(pods),
    }),
    SPACER,
    centred({ gap: 3 }, ...verdicts.map((verdict) => verdictLine(verdict, 17, inner))),
    // The verdicts stay clear of the limit line.
    row({ height: 5 + Math.max(0, limit - count - 1) * pitch }),
    level(tried),
    ...stack,
    centred(
      { height: FOOT_HEIGHT, gap: 3 },
      nodes !== '' && row({ gap: 6 }, icon('node', 16, INK), clipped(nodes, 15, inner - 22, INK, true)),
      mark &&
        markBox(
          { ...mark, text: detail, state: mark.kind === 'taint' ? 'set' : 'missing' },
          MEDIUM.label,
          inner,
        ),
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
  const pitch = Math.min(120, Math.max(120, area.height - taken) / levels);
  const width = (area.width - AXIS_WIDTH - 2) / domains.length - GAP;
  const root = row(
    { ...area, id: 'domains', gap: GAP, padding: 1, align: 'stretch' },
    row({ width: AXIS_WIDTH }),
    ...domains.map((domain) => domainBox(domain, pod, width, pitch, limit)),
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
    ...arrange(row({ id: 'span', paint: surface(TONES.plain) }), rect(AXIS_WIDTH + 2, high, 2, low - high)),
    ...line('limit', high, 3, INK),
    ...label('fewest-label', bold(words.fewest, 17, inkOf(TONES.warning)), Math.max(low, high + 22)),
    ...label('limit-label', bold(words.limit, 17), high),
    ...(low - high > 44 ? label('skew', word(words.skew, MEDIUM.label, 'var(--t2)'), (low + high) / 2) : []),
  ];
}

/** The stacks at a glance, with the new Pod on the domains that it may go to. */
export function smallDomainsBox(
  { domains }: SpreadCounts,
  { best, nodes }: Explanation,
  colour: string,
  { width, height }: Size,
): Box {
  const [pitch, own] = [
    height / Math.max(...domains.map(({ count }) => count + 1)),
    width / domains.length - 8,
  ];
  const stack = ({ count, nodes: names }: SpreadCounts['domains'][number]) => {
    const isClosed = nodes.every(
      ({ name, obstacles }) =>
        !names.includes(name) || obstacles.some(({ kind }) => kind === 'taint' || kind === 'cordon'),
    );
    return column(
      { width: own, gap: 2 },
      best.some((name) => names.includes(name)) &&
        ghostBox(names.join(), '', colour, { width: own, height: Math.max(6, pitch - 2) }, MEDIUM, 3),
      isClosed && row({ height: 16, paint: barrierPaint('fence') }),
      row({
        height: Math.max(1.5, count * pitch),
        paint: surface(count > 0 ? tint(colour, 0.5) : LINE, { radius: 3 }),
      }),
    );
  };
  return row({ gap: 8, align: 'end' }, ...domains.map(stack));
}
