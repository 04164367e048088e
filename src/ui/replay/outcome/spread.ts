/** Places a path's hops along one axis, with the records on one side of them and the components on the other. */
import { clamp } from '../../diagram/geometry.ts';

export interface Station {
  /** The least distance from the previous station, or from the start. */
  readonly clearance: number;
  /** The least distance from the start. */
  readonly least?: number;
  /** For each lane, the index of the box that its line ends in, or -1. */
  readonly boxes: readonly number[];
}

export interface Lane {
  readonly start: number;
  readonly gap: number;
  /** The least size of each box. */
  readonly sizes: readonly number[];
  /** How far a box may grow into free room, on each side. */
  readonly growth: number;
}

export interface Span {
  from: number;
  to: number;
}

export interface Spread {
  readonly at: readonly number[];
  readonly spans: readonly (readonly Span[])[];
  readonly length: number;
}

export interface Axis {
  readonly stations: readonly Station[];
  readonly lanes: readonly Lane[];
  /** The least distance from a line to the edge of its box, and from the last station to the end. */
  readonly inset: number;
  readonly margin: number;
}

const STRETCH_MAX = 1.25;
const ROUNDS = 6;

/** The shortest arrangement. Boxes keep the order of their stations, so no two lines cross. */
export function packed({ stations, lanes, inset, margin }: Axis): Spread {
  const spans = lanes.map((): Span[] => []);
  const freeOf = ({ start, gap }: Lane, i: number) => (spans[i]?.at(-1)?.to ?? start - gap) + gap;
  let position = 0;
  const at = stations.map(({ clearance, least = 0, boxes }) => {
    const opens = (i: number) => boxes[i] === spans[i]?.length;
    position = Math.max(
      least,
      position + clearance,
      ...lanes.map((lane, i) => (opens(i) ? freeOf(lane, i) + inset : 0)),
    );
    for (const [i, lane] of lanes.entries()) {
      const index = boxes[i] ?? -1;
      const size = lane.sizes[index] ?? 0;
      const from = Math.max(freeOf(lane, i), position + inset - size);
      if (opens(i)) spans[i]?.push({ from, to: from + size });
      const span = spans[i]?.[index];
      if (span) span.to = Math.max(span.to, position + inset);
    }
    return position;
  });
  return { at, spans, length: Math.max(position + margin, ...spans.flat().map(({ to }) => to)) };
}

function grown(spans: readonly Span[], { start, gap, growth }: Lane, length: number): readonly Span[] {
  return spans.map(({ from, to }, i) => {
    const [before, after] = [spans[i - 1], spans[i + 1]];
    return {
      from: Math.max(from - growth, before ? (before.to + from + gap) / 2 : start),
      to: Math.min(to + growth, after ? (to + after.from - gap) / 2 : length),
    };
  });
}

/** Uses the whole length, and centres each line in the room that it has. */
export function stretched(axis: Axis, length: number): Spread {
  const { stations, lanes, inset, margin } = axis;
  const tight = packed(axis);
  const factor = clamp(length / tight.length, 1, STRETCH_MAX);
  const total = Math.max(length, tight.length);
  const moved = (value: number) => value * factor + (total - tight.length * factor) / 2;
  const spans = lanes.map((lane, i) =>
    grown(
      (tight.spans[i] ?? []).map(({ from, to }) => ({ from: moved(from), to: moved(to) })),
      lane,
      total,
    ),
  );
  const at = tight.at.map(moved);
  for (let round = 0; round < ROUNDS; round += 1)
    for (const [i, { clearance, least = 0, boxes }] of stations.entries()) {
      const own = boxes.flatMap((index, lane) => spans[lane]?.[index] ?? []);
      const next = (at[i + 1] ?? total) - (stations[i + 1]?.clearance ?? margin);
      const low = Math.max(least, (at[i - 1] ?? 0) + clearance, ...own.map(({ from }) => from + inset));
      at[i] = (low + Math.min(next, ...own.map(({ to }) => to - inset))) / 2;
    }
  return { at, spans, length: total };
}
