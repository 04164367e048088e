/** Lays out the nodes with the tried Pod, and every verdict beside its node. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { SPACER, arrange, column, firstFitting, row, type Box } from '../../diagram/box.ts';
import type { Frame, Item, Surface } from '../../diagram/frame.ts';
import { clamp, rect, rightOf, type Rect, type Size, bottomOf } from '../../diagram/geometry.ts';
import { MOVED_AT } from '../../diagram/tween.ts';
import type { Track } from '../../shapes/poses/close-up-pose.ts';
import {
  INK,
  LARGE,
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
  FADED,
  SMALL,
  inkOf,
} from '../../shapes/basics.ts';
import { verdictLine } from '../../shapes/scheduling/candidates.ts';
import { POST_WIDTH, markBox, marksBox, postBox } from '../../shapes/nodes/marks.ts';
import {
  OVERFLOW_SURFACE,
  ghostBox,
  nameIn,
  overflowId,
  trackBox,
  WELL_SURFACE,
  usedOf,
} from '../../shapes/nodes/track.ts';
import { nodeShape, nodeTitle } from '../../shapes/things/node.ts';
import { PATH_WIDTH, withBindingPath } from './binding-path.ts';
import { claimBox } from './claim.ts';
import { domainItems } from './domains.ts';
import type { FitPose, FitRow } from './fit-pose.ts';
import type { Verdict } from './obstacles.ts';

/** Below this width, the verdicts are under their node. */
const BESIDE_FROM_WIDTH = 540;
const DOMAINS_FROM_WIDTH = 460;
const PATH_FROM: Size = { width: PATH_WIDTH + 560, height: 400 };
const INSET = 14;
const ROW_HEIGHT_MAX = 170;
const OUTLINES = { chosen: TONES.good, pointed: INK, none: false } as const;

export const verdictsId = (node: string): string => `verdicts:${node}`;
export const barId = (node: string): string => `bar:${node}`;

export interface RowStyle {
  readonly pose: FitPose;
  readonly scale: Scale;
  readonly card: Size;
  /** Between the card and the verdicts, for a Pod that sticks out or stays outside. */
  readonly lane: number;
  readonly verdictWidth: number;
}

const trackWidthOf = ({ card }: RowStyle): number => card.width - INSET - POST_WIDTH - 4;

function gaugeBox(track: Track, { pod, words }: FitPose, width: number): Box {
  const free = Math.max(0, track.length - usedOf(track));
  const excess = track.request - free > 1e-9 ? clamp(track.request - free, 0.06, 0.4) : 0;
  const squeeze = Math.min(1, track.length / (usedOf(track) || 1));
  const part = (share: number, paint: Surface) =>
    share > 0 && row({ width: share * width, height: 16, paint: { ...paint, radius: 3, isGrowing: false } });
  return row(
    { gap: 6 },
    excess > 0 ? bold(words.gauge, MEDIUM.label, TONES.bad) : word(words.gauge, MEDIUM.label),
    row(
      {},
      row(
        { width: track.length * width, height: 16, paint: { ...WELL_SURFACE, radius: 3 } },
        ...[...groupBy(track.blocks, ({ colour }) => colour)].map(([colour, blocks]) =>
          part(usedOf({ ...track, blocks }) * squeeze, surface(tint(colour, 0.4))),
        ),
        part(
          Math.min(free, track.request),
          surface(tint(pod.colour, 0.3), { stroke: pod.colour, strokeWidth: 1.5 }),
        ),
      ),
      excess > 0 && row({ width: 3, height: 22, paint: surface(TONES.bad) }),
      part(excess, OVERFLOW_SURFACE),
    ),
  );
}

export function cardBox(
  { name, track, gauge: other, free, marks, ticket, outline }: FitRow,
  style: RowStyle,
): Box {
  const { pose, scale, card } = style;
  const width = trackWidthOf(style);
  const [title, amount] = [
    nodeTitle(name, scale.subject, {
      lettersMax: Math.max(16, Math.floor((width - 30) / scale.subject / 0.6)),
    }),
    word(free, scale.label, 'var(--t2)'),
  ];
  // A low card has no third line.
  const isLow = card.height < 96;
  const labels = marks.filter(({ kind }) => isLow || kind === 'label');
  const hasAmount = width - title.width - amount.width > (labels.length > 0 ? 120 : 24);
  // The kubelet's answer to a Binding takes its place.
  const gauge =
    other && pose.binding?.node !== name
      ? gaugeBox(other, pose, width * (width > 360 ? 0.3 : 0.24))
      : row({});
  const height = clamp(card.height - (isLow ? 44 : 80), 30, 60);
  return row(
    {
      ...card,
      ...nodeShape(name, { emphasis: 'normal', outline: OUTLINES[outline] }),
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
        postBox(ticket ? 'open' : track.barrier, height),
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

/** Each node of a group is a bar of what it has free. A line across them is the request. */
function barsBox(
  { title, request, nodes }: NonNullable<FitRow['group']>,
  shown: string,
  { pose, verdictWidth: width }: RowStyle,
  height: number,
): Box {
  const needed = bold(request > 0 ? pose.words.request : '', MEDIUM.label, inkOf(pose.pod.colour));
  const pitch = Math.min(44, (width - needed.width - 6) / nodes.length);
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
      { gap: 6, align: 'start' },
      row({ id: `bars:${shown}` }, ...bars),
      request > 0 &&
        column({}, row({ height: clamp((1 - request / most) * height - 9, 0, height - 18) }), needed),
    ),
  );
}

function verdictsBox({ name, verdicts, group }: FitRow, style: RowStyle): Box {
  const { scale, card, verdictWidth: width } = style;
  const bars =
    group &&
    barsBox(
      group,
      name,
      style,
      clamp(
        card.height - 32 - 25 * (verdicts.length + verdicts.filter(({ detail }) => detail).length),
        24,
        110,
      ),
    );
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
      { id: verdictsId(name), gap: 5, justify: 'centre' },
      bars,
      ...verdicts.map((verdict) =>
        column({ gap: 1 }, verdictLine(verdict, size, width), hasDetails && detailOf(verdict)),
      ),
    ),
  );
}

/** What reaches out of a card, or lies across its blocks. */
export function overlaysOf(
  { name, track, overflow, repeller, ticket, group }: FitRow,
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
  const [tried, bars] = [find(`pod:tried:${name}:0`), find(`bars:${name}`)];
  const excess = { width: clamp(overflow * pixels, 10, lane + 6), height };
  const content =
    overflow * pixels > excess.width + 20
      ? icon('more', 22, INK)
      : overflow > track.request * 0.7 && nameIn(pod.name, excess, scale.subject, INK);
  return [
    ...(track.barrier && track.request > 0
      ? put(
          {
            ...ghostBox(
              `pod:tried:${name}:0`,
              pod.name,
              pod.colour,
              { width: clamp(track.request * pixels, 10, lane - 10), height },
              scale,
            ),
            evidence: pod.evidence,
          },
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
    ...(ticket && tried
      ? put(
          { ...markBox(ticket, SMALL.label, 110), id: `ticket:${name}` },
          Math.min(rightOf(tried) - 8, x - 8),
          y + height / 2 - 10,
        )
      : []),
    ...(bars && group?.request
      ? put(
          row({ id: `request:${name}`, width: bars.width + 3, height: 2.5, paint: surface(pod.colour) }),
          bars.x,
          bottomOf(bars) - clamp(group.request) * bars.height - 1,
        )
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

/** A group's chart needs the room more than a Pod that stays outside. */
const laneMaxOf = ({ rows }: FitPose, width: number): number =>
  width * (width > 680 && !rows.some(({ group }) => group) ? 0.2 : 0.14);

/** `above` goes before the first node. */
function rowItems(pose: FitPose, { width, height }: Size, left: number, above?: Box): readonly Item[] {
  const { rows } = pose;
  const hasVerdicts = rows.some(({ verdicts }) => verdicts.length > 0);
  const isBeside = width >= BESIDE_FROM_WIDTH && hasVerdicts;
  const cardWidth = isBeside ? width * (rows.some(({ group }) => group) ? 0.46 : 0.52) : width * 0.82;
  const reach = Math.max(
    0,
    ...rows.map(({ track, overflow }) => (track.barrier ? track.request + 0.04 : overflow)),
  );
  const lane = isBeside ? clamp(reach * cardWidth, 24, laneMaxOf(pose, width)) : width * 0.18 - 6;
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
  // The largest group has the longest chart, and takes height from the others.
  const spare = isBeside && rows[0]?.group && rows.length > 2 ? Math.max(0, card.height - 96) : 0;
  const styleOf = (i: number): RowStyle => ({
    ...style,
    card: {
      ...card,
      height: card.height + spare * (i === 0 ? 1 : -1 / (rows.length - 1)) * Math.min(2, rows.length - 1),
    },
  });
  const rule = row(
    {},
    row({ width: isBeside ? cardWidth + 12 : 0 }),
    row({ grow: 1, height: 1, paint: surface('var(--line)') }),
  );
  const root = column(
    { id: 'nodes', gap: 3.5, padding: 2, width },
    above,
    ...rows.flatMap((one, i) => [
      i > 0 && (hasVerdicts ? rule : row({})),
      (isBeside ? row : column)(
        {
          opacity: one.isFaded ? FADED : undefined,
          ...(isBeside ? { gap: lane, align: 'stretch' } : { gap: hasVerdicts ? 4 : 0, align: 'start' }),
        },
        cardBox(one, styleOf(i)),
        verdictsBox(one, styleOf(i)),
      ),
    ]),
  );
  const items = arrange(root, rect(left, 0, root.width, root.height));
  return [
    ...items,
    ...rows.flatMap((one) =>
      overlaysOf(one, items, style).map((item) => (one.isFaded ? { ...item, opacity: FADED } : item)),
    ),
  ];
}

/** If the rows need more than the area's height, the picture scrolls. */
export function fitFrameOf(pose: FitPose, area: Size): Frame {
  if (pose.binding && area.width >= PATH_FROM.width && area.height >= PATH_FROM.height) {
    const rows = rowItems(pose, { ...area, width: area.width - PATH_WIDTH }, PATH_WIDTH);
    const size = { ...area, height: Math.max(area.height, (rows[0] as Item).rect.height) };
    return withBindingPath({ size, items: rows, wires: [], labels: [] }, pose.binding);
  }
  const claim = pose.claim && column({ gap: 4 }, claimBox(pose.claim, pose.pod, area.width - 4), row({}));
  const items =
    pose.spread && area.width >= DOMAINS_FROM_WIDTH
      ? domainItems(pose.spread, pose.pod, area)
      : rowItems(pose, { ...area, height: area.height - (claim ? claim.height + 4 : 0) }, 0, claim);
  const { width, height } = (items[0] as Item).rect;
  return { size: { width, height }, items, wires: [], labels: [] };
}
