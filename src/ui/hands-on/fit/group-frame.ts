/** A large cluster: a panel for each group of nodes with the same obstacles, led by the nearest miss. */
import { arrange, type Box, column, firstFitting, row, SPACER, wrapped } from '../../diagram/box.ts';
import type { Frame, Item } from '../../diagram/frame.ts';
import { bottomOf, clamp, rect, type Size } from '../../diagram/geometry.ts';
import {
  bold,
  centred,
  clipped,
  FADED,
  INK,
  inkOf,
  MEDIUM,
  panelSurface,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { verdictLine } from '../../shapes/scheduling/candidates.ts';
import { markBox } from '../../shapes/nodes/marks.ts';
import { cardBox, overlaysOf, type RowStyle } from './fit-frame.ts';
import type { FitPose, FitRow } from './fit-pose.ts';
import type { GroupChart } from './group-chart.ts';
import type { Verdict } from './obstacles.ts';

const GAP = 8;
const PADDING = 10;
const PANEL_WIDTH_MIN = 162;
const PITCH = { min: 3, max: 40 } as const;
const NEEDS_WIDTH = 92;
const BAR_COLOUR = 'var(--st-pending)';
const TEXT = 'var(--t2)';

export const GROUPS_FROM_WIDTH = 540;

type Group = FitRow & { readonly chart: GroupChart };

const barPaint = (isMarked: boolean) =>
  surface(tint(BAR_COLOUR, isMarked ? 1 : 0.4), { radius: 1.5, isGrowing: false });

/** With more nodes than room, evenly spaced ones stand for the rest. */
function sampled(
  { bars, marked }: GroupChart,
  width: number,
): readonly (readonly [share: number, isMarked: boolean])[] {
  const count = Math.min(bars.length, Math.floor(width / PITCH.min));
  const step = bars.length / count;
  return Array.from({ length: count }, (_, i) => [
    bars[Math.floor(i * step)] ?? 0,
    i === Math.floor(marked / step),
  ]);
}

function barsBox({ name, chart }: Group, { width, height }: Size, isLead: boolean): Box {
  const bars = sampled(chart, width);
  const pitch = Math.min(isLead ? PITCH.max : PITCH.max / 4, width / bars.length);
  const bar = ([share, isMarked]: (typeof bars)[number]) =>
    column(
      { width: pitch, align: 'start' },
      isLead &&
        isMarked &&
        chart.isShort &&
        row({
          width: pitch * 0.78,
          height: Math.max(0, height - Math.max(2, share * height)),
          paint: surface(TONES.bad, { radius: 1, isGrowing: false }),
        }),
      row({ width: pitch * 0.78, height: Math.max(2, share * height), paint: barPaint(isLead && isMarked) }),
    );
  return row({ id: `chart:${name}`, width, height, align: 'end' }, ...bars.map(bar));
}

function verdictBoxes(verdict: Verdict, size: number, width: number): readonly Box[] {
  const { mark, detail } = verdict;
  const more = mark
    ? markBox(mark, MEDIUM.label, width)
    : detail !== '' && clipped(detail, MEDIUM.label, width, TEXT);
  return [verdictLine(verdict, size, width), ...(more ? [more] : [])];
}

function sumBox({ chart }: Group, width: number): Box {
  const total = bold(chart.words.total, MEDIUM.subject);
  const room = width - NEEDS_WIDTH - total.width - 2 * GAP;
  const bars = sampled(chart, room);
  const sum = bars.reduce((all, [share]) => all + share, 0);
  // Shorter than the request's own bar is tall, if it is less than the request.
  const length = Math.min(room, chart.bars.reduce((a, b) => a + b) * 110);
  const piece = ([share, isMarked]: (typeof bars)[number]) =>
    row(
      { width: (share / sum) * length },
      row({ width: (share / sum) * length * 0.9, height: 18, paint: barPaint(isMarked) }),
    );
  return row(
    { gap: GAP },
    row({ width: NEEDS_WIDTH }, SPACER, word(chart.words.sum, MEDIUM.label, TEXT)),
    sum > 0 && row({}, ...bars.map(piece)),
    total,
  );
}

function leadBox(group: Group, style: RowStyle, { width: outer, height }: Size): Box {
  const { chart, verdicts } = group;
  const { words } = chart;
  const { colour } = style.pose.pod;
  const width = outer - 2 * PADDING;
  const header = wrapped(width, 10, [
    bold(words.count, 20),
    ...verdicts.flatMap((one) => verdictBoxes(one, 17, width)),
  ]);
  const side = width - style.card.width - style.lane - NEEDS_WIDTH - GAP;
  const nearest = row(
    {},
    row({ width: NEEDS_WIDTH + GAP }, bold(words.lead, MEDIUM.label, BAR_COLOUR)),
    cardBox(group, style),
    row({ width: style.lane }),
    clipped(words.short, 15, side, TONES.bad, true),
  );
  const sum = chart.isShort && chart.bars.length > 1 && sumBox(group, width);
  const legend = row({}, SPACER, word(words.legend, MEDIUM.label, TEXT));
  const used = header.height + nearest.height + legend.height + (sum ? sum.height + 6 : 0) + 18 + 2 * GAP;
  const size = { width: width - NEEDS_WIDTH - GAP, height: clamp(height - used, 48, 340) };
  const label = [
    word(words.needs, MEDIUM.label, inkOf(colour)),
    clipped(words.request, 17, NEEDS_WIDTH - 6, inkOf(colour), true),
  ];
  const isInside = chart.request * size.height >= 42;
  const needs = column(
    { width: NEEDS_WIDTH },
    chart.request > 0 && !isInside && centred({}, ...label.slice(size.height > 84 ? 0 : 1)),
    chart.request > 0 &&
      centred(
        {
          height: Math.max(3, chart.request * size.height),
          paint: surface(tint(colour, 0.16), { stroke: colour, strokeWidth: 2, isDashed: true }),
        },
        ...(isInside ? label : []),
      ),
  );
  return column(
    { id: 'group:lead', width: outer, gap: 6, padding: [GAP, PADDING], paint: panelSurface(true) },
    header,
    nearest,
    legend,
    row({ gap: GAP, align: 'end' }, needs, barsBox(group, size, true)),
    sum,
  );
}

function panelBox(group: Group, { pod }: FitPose, outer: Size): Box {
  const { chart, verdicts, name } = group;
  const width = outer.width - 2 * PADDING;
  const request =
    chart.request > 0 && clipped(chart.words.request, MEDIUM.label, width / 2, inkOf(pod.colour), true);
  const count = bold(chart.words.count, 17, INK);
  return firstFitting([64, 44, 26], outer, (height) =>
    column(
      {
        id: `group:${name}`,
        opacity: group.isFaded ? FADED : undefined,
        width: outer.width,
        gap: 4,
        padding: [GAP, PADDING],
        paint: panelSurface(false),
      },
      row(
        { gap: GAP },
        count,
        chart.bars.length === 1 && clipped(name, MEDIUM.label, width - count.width - GAP, TEXT),
      ),
      ...verdicts.map((one) => wrapped(width, 4, verdictBoxes(one, MEDIUM.label, width))),
      SPACER,
      row(
        { gap: 4, align: 'start' },
        barsBox(group, { width: width - (request ? request.width + 4 : 0), height }, false),
        column({}, row({ height: clamp((1 - chart.request) * height - 9, 0, height - 18) }), request),
      ),
    ),
  );
}

function requestLine({ name, chart }: Group, items: readonly Item[], colour: string): readonly Item[] {
  const area = items.find(({ id }) => id === `chart:${name}`)?.rect;
  if (area === undefined || chart.request === 0) return [];
  const line = rect(area.x, bottomOf(area) - chart.request * area.height - 1, area.width, 2);
  return arrange(
    row({
      id: `request:${name}`,
      width: line.width,
      height: 2,
      paint: surface(colour, { isGrowing: false }),
    }),
    line,
  );
}

/** Panels that do not fit under the first one make the picture scroll. */
export function groupFrameOf(pose: FitPose, area: Size): Frame {
  const groups = pose.rows as readonly Group[];
  const [lead, ...others] = groups as [Group, ...Group[]];
  const width = area.width - 4;
  const columns = clamp(others.length, 1, Math.floor((width + GAP) / (PANEL_WIDTH_MIN + GAP)));
  const panel = { width: (width + GAP) / columns - GAP, height: area.height * 0.32 };
  // A remedy's preview ends when the pointer leaves it, so it cannot be scrolled.
  const rowCount = others[0]?.isFaded ? 1 : Math.ceil(others.length / columns);
  const rows = Array.from({ length: rowCount }, (_, i) =>
    row(
      { gap: GAP, align: 'stretch' },
      ...others.slice(i * columns, (i + 1) * columns).map((one) => panelBox(one, pose, panel)),
    ),
  );
  const lane = lead.track.barrier ? 90 : clamp(lead.overflow * 400, 12, 50);
  const short = bold(lead.chart.words.short, 15).width + 2;
  const card = { width: width - 2 * PADDING - NEEDS_WIDTH - GAP - lane - short, height: 74 };
  const style = { pose, scale: MEDIUM, card, lane, verdictWidth: 0 };
  // The top of a second row shows that there is more.
  const below = (rows[0] ? rows[0].height + GAP : 0) + (rows.length > 1 ? 40 : 0);
  const root = column(
    { id: 'nodes', gap: GAP, padding: 2 },
    leadBox(lead, style, { width, height: area.height - 4 - below }),
    ...rows,
  );
  const items = arrange(root, rect(0, 0, root.width, root.height));
  return {
    size: { width: root.width, height: root.height },
    items: [
      ...items,
      ...overlaysOf(lead, items, style),
      ...groups.flatMap((one) => requestLine(one, items, pose.pod.colour)),
    ],
    wires: [],
    labels: [],
  };
}
