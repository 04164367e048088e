/** A rollout's Pods over time, between the most that may exist and the fewest that must be available. */
import { type Box, column, row, text } from '../../diagram/box.ts';
import { clamp, type Size } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Limits, StackedPod } from '../poses/pose.ts';
import { blockLook } from '../things/pod.ts';
import {
  bold,
  centred,
  code,
  INK,
  icon,
  LINE,
  QUIET,
  type Scale,
  SMALL,
  surface,
  TONES,
  word,
} from '../basics.ts';

/** For a chart that has the canvas to itself. */
interface Room extends Size {
  /** The limits are left out. */
  readonly isBare: boolean;
  /** From this column on, they appear one by one. */
  readonly firstNew: number;
  /** The label of the columns before the last. */
  readonly past: string;
}

/** From this width on, a Pod's bar has room for its whole label. */
const WIDE_MIN = 600;

interface Metrics {
  readonly unit: number;
  readonly columnsMax: number;
  readonly note: number;
}

/** A floor of 0 has no Pods beside its label, and so needs room of its own. */
const floorHeightOf = ({ subject, label }: Scale): number => subject + label * 1.9 + 4;

function metricsOf(top: number, hasFloor: boolean, scale: Scale, room: Room | undefined): Metrics {
  const below = scale.label * 1.6 + 12 + (hasFloor ? 0 : floorHeightOf(scale));
  if (room) return { unit: (room.height - below) / top, columnsMax: 26, note: scale.label };
  return {
    unit: Math.min(scale.subject * 1.9, (scale.subject * 6) / top),
    columnsMax: scale === SMALL ? 6 : 10,
    note: SMALL.label,
  };
}

/** A low chart has the small scale too, however wide it is. */
function lettersMaxOf(scale: Scale, room: Room | undefined): number {
  if (scale === SMALL && (room?.width ?? 0) < WIDE_MIN) return 12;
  return scale.subject < 20 ? 26 : 32;
}

function axisBox(axis: string, size: number, room: Room | undefined, pastWidth: number): Box | false {
  if (room === undefined)
    return axis !== '' && row({ gap: 4 }, word(axis, size, QUIET), icon('plain', size, QUIET));
  return row(
    { height: size * 1.4, gap: 8 },
    pastWidth > 0 && row({ width: pastWidth }, word(room.past, size, INK)),
    bold(axis, size),
  );
}

export function limitsBox(
  { ceiling, floor, history, colour, axis, evidence }: Limits,
  scale: Scale,
  room?: Room,
): Box {
  const { subject, label } = scale;
  const isSmall = scale === SMALL;
  const top = Math.max(1, ceiling.count, ...history.map(({ length }) => length));
  const { unit, columnsMax, note } = metricsOf(top, floor.count > 0, scale, room);
  const inset = unit > 40 ? 4 : unit > 8 ? 1.5 : 0;
  const labelOf = (pod: StackedPod) =>
    unit - 2 * inset >= label * 1.25 &&
    code(
      elide(pod.label, lettersMaxOf(scale, room)),
      room && unit > 50 ? (subject + label) / 2 : label,
      blockLook(pod, colour).ink,
    );
  const lastWidth = Math.max(
    subject * 5,
    ...(history.at(-1) ?? []).map((pod) => (labelOf(pod) || row({})).width + 14),
  );
  const limitBox = (limit: Limits['ceiling'], ink: string, isColumn: boolean) =>
    (isColumn ? column : row)(
      { evidence, gap: isColumn ? 0 : 10, align: isColumn ? 'end' : 'centre' },
      bold(limit.label, (subject + label) / 2, ink),
      !isSmall && text(limit.field, { size: note, colour: QUIET, isMono: true }),
    );
  const shown = [...history.entries()].slice(-columnsMax);
  const gap = shown.length > 12 ? 2 : scale.gap;
  const free = (room?.width ?? 0) - lastWidth - limitBox(floor, INK, true).width - 2 * gap - 12 - subject;
  const width = room
    ? clamp(free / Math.max(1, shown.length - 1) - gap, 4, subject * 1.1)
    : subject * (isSmall ? 0.9 : 1.3);
  const cueOf = (time: number) =>
    room && time >= room.firstNew
      ? { cue: 0.28 + (0.55 * (time - room.firstNew)) / (history.length - room.firstNew) }
      : {};
  const hasPast = room !== undefined && shown.length > 1;
  // An ellipsis stands for the columns that are left out.
  const labelled = room && shown.length < history.length ? { ...room, past: `… ${room.past}` } : room;
  const stack = (from: number, to: number) =>
    shown.map(([time, pods]) => {
      const isLast = time === history.length - 1;
      const cells = pods.slice(from, to).map((pod, i) =>
        column(
          { padding: [inset, 0] },
          centred(
            {
              // In a form, the present keeps its place while the history grows beside it.
              id: `limits:${isLast && room ? 'now' : time}:${from + i}`,
              evidence: pod.evidence,
              height: unit - 2 * inset,
              paint: blockLook(pod, colour).paint,
              ...cueOf(time),
            },
            isLast && labelOf(pod),
          ),
        ),
      );
      const spare = room ? Math.max(0, free - (shown.length - 1) * (width + gap)) : 0;
      const breadth = isLast ? lastWidth + spare : width;
      const own = column(
        { width: breadth, height: unit * (to - from), justify: 'end' },
        ...cells.toReversed(),
      );
      return isLast && hasPast
        ? row(
            { align: 'stretch', gap: subject / 2 - 1 },
            row({}),
            row({
              id: `limits:divider:${from}${to === from ? ':empty' : ''}`,
              width: 2,
              paint: surface(LINE),
            }),
            own,
          )
        : own;
    });
  const band = (limit: Limits['ceiling'], ink: string, from: number, to: number) => [
    row({
      id: `limits:line:${ink}`,
      height: room ? 4 : 2.5,
      ...(!room?.isBare && { paint: surface(ink, { radius: 1 }) }),
    }),
    row(
      { gap, align: 'stretch' },
      ...stack(from, to),
      column(
        { grow: 1, align: 'end', padding: [2, 0] },
        !room?.isBare && limitBox(limit, ink, from === 0 || unit * (to - from) > subject * 2.4),
      ),
    ),
  ];
  return column(
    { gap: 1 },
    // An earlier rollout may have left more Pods than the limit allows.
    top > ceiling.count && row({ gap }, ...stack(ceiling.count, top)),
    ...band(ceiling, INK, floor.count, ceiling.count),
    ...band(floor, TONES.good, 0, floor.count),
    axisBox(axis, note, labelled, hasPast ? (shown.length - 1) * (width + gap) + subject : 0),
  );
}
