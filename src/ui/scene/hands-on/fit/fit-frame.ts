/** Lays out the nodes with the tried Pod, and every verdict beside its node. */
import { SPACER, arrange, column, firstFitting, row, type Box } from '../../../diagram/box.ts';
import type { Frame, Item } from '../../../diagram/frame.ts';
import { clamp, rect, rightOf, type Rect, type Size } from '../../../diagram/geometry.ts';
import { MOVED_AT } from '../../../diagram/tween.ts';
import {
  INK,
  LARGE,
  LINE,
  MEDIUM,
  TONES,
  bold,
  centred,
  clipped,
  icon,
  paragraph,
  surface,
  tint,
  word,
  type Scale,
} from '../../stage/shapes/basics.ts';
import { verdictLine } from '../../stage/shapes/candidates.ts';
import { POST_WIDTH, markBox, marksBox, postBox } from '../../stage/shapes/marks.ts';
import { nodeId } from '../../stage/shapes/node.ts';
import {
  OVERFLOW_SURFACE,
  ghostBox,
  nameIn,
  overflowId,
  thinTrackBox,
  trackBox,
} from '../../stage/shapes/track.ts';
import { nodeTitle } from '../../stage/shapes/tracked-node.ts';
import { domainItems } from './domains.ts';
import type { FitPose, FitRow } from './fit-pose.ts';
import type { Verdict } from './obstacles.ts';

/** Below this width, the verdicts are under their node. */
const BESIDE_FROM_WIDTH = 540;
const DOMAINS_FROM_WIDTH = 460;
const INSET = 14;
const ROW_HEIGHT_MAX = 170;
const OUTLINES = { chosen: TONES.good, pointed: INK, none: LINE } as const;

export const barId = (node: string): string => `bar:${node}`;

interface RowStyle {
  readonly pose: FitPose;
  readonly scale: Scale;
  readonly card: Size;
  /** Between the card and the verdicts, for a Pod that sticks out or stays outside. */
  readonly lane: number;
  readonly verdictWidth: number;
}

const trackWidthOf = ({ card }: RowStyle): number => card.width - INSET - POST_WIDTH - 4;

function cardBox({ name, track, memory, free, marks, isOpened, outline }: FitRow, style: RowStyle): Box {
  const { pose, scale, card } = style;
  const width = trackWidthOf(style);
  const [title, amount] = [nodeTitle(name, scale.subject), word(free, scale.label, 'var(--t2)')];
  // A low card has no third line.
  const isLow = card.height < 96;
  const labels = marks.filter(({ kind }) => isLow || kind === 'label');
  const hasAmount = width - title.width - amount.width > (labels.length > 0 ? 120 : 24);
  const gauge = row(
    { gap: 6 },
    memory && word(pose.words.memory, MEDIUM.label),
    memory && thinTrackBox(memory, { width: width * 0.27, height: 11 }, pose.pod.colour, MOVED_AT),
  );
  const height = clamp(card.height - (isLow ? 44 : 80), 30, 60);
  return row(
    {
      ...card,
      id: nodeId(name),
      paint: surface('var(--s2)', {
        radius: 13,
        stroke: OUTLINES[outline],
        strokeWidth: outline === 'none' ? 1.3 : 2.5,
      }),
    },
    row({ width: INSET }),
    column(
      { gap: card.height > 150 ? 8 : scale.gap - 3, padding: [4, 0], align: 'start' },
      row(
        { gap: 6, width },
        title,
        marksBox(labels, MEDIUM.label, width - title.width - (hasAmount ? amount.width : 0) - 18),
        SPACER,
        hasAmount && amount,
      ),
      row(
        { align: 'start' },
        trackBox(name, track, { width, height }, scale, MOVED_AT),
        postBox(isOpened ? 'open' : track.barrier, height),
      ),
      !isLow &&
        row(
          { width, height: 22 },
          gauge,
          SPACER,
          marksBox(
            marks.filter(({ kind }) => kind !== 'label'),
            MEDIUM.label,
            width - gauge.width - 6,
          ),
        ),
    ),
  );
}

/** Each node of a group is a bar of its free CPU. The last bar is the request. */
function barsBox(
  { title, request, nodes }: NonNullable<FitRow['group']>,
  shown: string,
  { pose, verdictWidth: width }: RowStyle,
  height: number,
): Box {
  const pitch = Math.min(44, (width - 24) / nodes.length);
  const most = Math.max(request, 1);
  const bars = nodes.map(([name, free]) =>
    row(
      { id: barId(name), width: pitch, height, align: 'end' },
      row({
        width: pitch * 0.8,
        height: Math.max(2, (free / most) * height),
        paint: surface(tint('var(--st-pending)', name === shown ? 1 : 0.4), { radius: 2 }),
      }),
    ),
  );
  const heading = bold(title, 18);
  return column(
    { gap: 3 },
    row({ gap: 8 }, heading, clipped(pose.words.bars, MEDIUM.label, width - heading.width - 8)),
    row(
      { align: 'end' },
      ...bars,
      request > 0 &&
        ghostBox(
          `request:${nodes[0]?.[0]}`,
          '',
          pose.pod.colour,
          { width: 22, height: (request / most) * height },
          MEDIUM,
          3,
        ),
    ),
  );
}

function verdictsBox({ name, verdicts, group }: FitRow, style: RowStyle): Box {
  const { scale, card, verdictWidth: width } = style;
  const bars = group && barsBox(group, name, style, clamp(card.height * 0.33, 24, 60));
  const detailOf = ({ mark, detail }: Verdict) =>
    detail !== '' &&
    row(
      {},
      row({ width: 26 }),
      mark
        ? markBox(mark, MEDIUM.label, width - 26)
        : paragraph(detail, MEDIUM.label, width - 26, 'var(--t2)'),
    );
  const forms = [
    [scale.subject, true],
    [MEDIUM.subject, true],
    [MEDIUM.subject, false],
  ] as const;
  return firstFitting(forms, { height: card.height }, ([size, hasDetails]) =>
    column(
      { id: `verdicts:${name}`, gap: 5, justify: 'centre' },
      bars,
      ...verdicts.map((verdict) =>
        column({ gap: 1 }, verdictLine(verdict, size, width), hasDetails && detailOf(verdict)),
      ),
    ),
  );
}

/** What reaches out of a card, or lies across its blocks. */
function overlaysOf(
  { name, track, overflow, repeller }: FitRow,
  items: readonly Item[],
  style: RowStyle,
): readonly Item[] {
  const {
    pose: { pod },
    lane,
    scale,
  } = style;
  const find = (id: string) => items.find((item) => item.id === id)?.rect;
  const [well, source] = [find(`track:${name}`) as Rect, find(`pod:${repeller}`)];
  const [x, y, height, pixels] = [rightOf(well), well.y + 4, well.height - 8, trackWidthOf(style)];
  const put = (box: Box, left: number, top = y) => arrange(box, rect(left, top, box.width, box.height));
  const excess = { width: clamp(overflow * pixels, 10, lane + 6), height };
  const content =
    overflow * pixels > excess.width + 20
      ? icon('more', 22, INK)
      : overflow > track.request * 0.7 && nameIn(pod.name, excess, scale.subject, INK);
  return [
    ...(track.barrier && track.request > 0
      ? put(
          ghostBox(
            `pod:tried:${name}:0`,
            pod.name,
            pod.colour,
            { width: clamp(track.request * pixels, 10, lane - 10), height },
            scale,
          ),
          x + POST_WIDTH + 2,
        )
      : []),
    ...(overflow > 0
      ? [
          ...put(
            centred(
              {
                ...excess,
                id: overflowId(name),
                paint: {
                  ...OVERFLOW_SURFACE,
                  hatch: tint(TONES.bad, 0.32),
                  isDashed: true,
                  isGrowing: false,
                  radius: 5,
                },
              },
              content,
            ),
            x,
          ),
          ...put(
            row({ id: `limit:${name}`, width: 3, height: height + 18, paint: surface(TONES.bad) }),
            x - 1.5,
            y - 9,
          ),
        ]
      : []),
    ...(source
      ? put(
          row({
            id: `waves:${name}`,
            width: 18,
            height: height - 8,
            paint: { kind: 'barrier', shape: 'waves', colour: TONES.bad },
          }),
          rightOf(source) + 6,
          y + 4,
        )
      : []),
  ];
}

function rowItems(pose: FitPose, { width, height }: Size): readonly Item[] {
  const { rows } = pose;
  const hasVerdicts = rows.some(({ verdicts }) => verdicts.length > 0);
  const isBeside = width >= BESIDE_FROM_WIDTH && hasVerdicts;
  const cardWidth = isBeside ? width * (rows.some(({ group }) => group) ? 0.46 : 0.55) : width * 0.82;
  const reach = Math.max(
    0,
    ...rows.map(({ track, overflow }) => (track.barrier ? track.request + 0.04 : overflow)),
  );
  const lane = isBeside ? clamp(reach * cardWidth, 24, width * 0.14) : width * 0.18 - 6;
  const card = {
    width: cardWidth,
    height: clamp((height + 4) / rows.length - 8, 64, hasVerdicts && !isBeside ? 100 : ROW_HEIGHT_MAX),
  };
  const style = {
    pose,
    card,
    lane,
    scale: card.height > 125 && cardWidth > 330 ? LARGE : MEDIUM,
    verdictWidth: width - 4 - (isBeside ? cardWidth + lane : 0),
  };
  const rule = row(
    {},
    row({ width: isBeside ? cardWidth + 12 : 0 }),
    row({ grow: 1, height: 1, paint: surface('var(--line)') }),
  );
  const root = column(
    { id: 'nodes', gap: 3.5, padding: 2, width },
    ...rows.flatMap((one, i) => [
      i > 0 && (hasVerdicts ? rule : row({})),
      isBeside
        ? row({ gap: lane, align: 'stretch' }, cardBox(one, style), verdictsBox(one, style))
        : column({ gap: hasVerdicts ? 4 : 0, align: 'start' }, cardBox(one, style), verdictsBox(one, style)),
    ]),
  );
  const items = arrange(root, rect(0, 0, root.width, root.height));
  return [...items, ...rows.flatMap((one) => overlaysOf(one, items, style))];
}

/** If the rows need more than the area's height, the picture scrolls. */
export function fitFrameOf(pose: FitPose, area: Size): Frame {
  const items =
    pose.spread && area.width >= DOMAINS_FROM_WIDTH
      ? domainItems(pose.spread, pose.pod, area)
      : rowItems(pose, area);
  const { width, height } = (items[0] as Item).rect;
  return { size: { width, height }, items, wires: [], labels: [] };
}
