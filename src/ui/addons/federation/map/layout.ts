/** Where everything is in the overview. The units are such that a label is 20 high. */
import { bottomOf, clamp, type Rect, rect, type Size } from '../../../diagram/geometry.ts';
import type { Overview } from './overview.ts';

export const TEXT_SIZE = 20;
export const CELL = { width: 40, height: 34 } as const;
export const ROW_HEIGHT = 42;

const WIDTH = { min: 1240, max: 1560 } as const;
/** The smallest scale keeps labels at 12 px. */
const SCALE = { min: 0.6, max: 1.6 } as const;
const NARROW_BELOW_IN_PX = WIDTH.min * SCALE.min;
const LANE_HEIGHT = { min: 64, max: 130 } as const;
const GAP = 12;

export interface Column {
  readonly box: Rect;
  /** The wire from Karmada runs down here. */
  readonly wireX: number;
  readonly header: Rect;
  readonly parts: Rect;
  readonly objects: Rect;
  readonly nodes: Rect;
}

export interface Layout extends Size {
  /** Pixels for one unit. */
  readonly scale: number;
  readonly isNarrow: boolean;
  readonly karmada: Rect;
  readonly header: Rect;
  readonly parts: Rect;
  readonly templates: Rect;
  readonly policies: Rect;
  readonly binding: Rect;
  readonly columns: readonly Column[];
}

/** One of `count` equal boxes that fill an area row by row. */
export function gridBox(area: Rect, index: number, count: number, columns: number, gapMax = 8): Rect {
  const rows = Math.ceil(count / columns);
  const gap = Math.min(gapMax, area.width / columns / 5, area.height / rows / 5);
  const [width, height] = [(area.width + gap) / columns, (area.height + gap) / rows];
  const [x, y] = [(index % columns) * width, Math.floor(index / columns) * height];
  return rect(area.x + x, area.y + y, width - gap, height - gap);
}

/** Cells keep their size until the row is full. */
export const cellBox = (row: Rect, index: number, count: number): Rect =>
  gridBox({ ...row, width: Math.min(row.width, count * (CELL.width + 6) - 6) }, index, count, count, 6);

export const nodeColumnsOf = (count: number, isNarrow: boolean): number =>
  isNarrow ? 1 : clamp(count, 1, 3);

function heightsOf({ inputs, members }: Overview, isNarrow: boolean) {
  const templates = inputs.filter(({ isTemplate }) => isTemplate).length;
  const nodes = Math.max(...members.map((one) => one.nodes.length));
  const own = {
    title: isNarrow ? 46 : 0,
    inputs: Math.max(96, Math.max(templates, inputs.length - templates) * (ROW_HEIGHT + 8)),
    binding: isNarrow ? 80 : 56,
    header: isNarrow ? 112 : 46,
    objects: Math.max(...members.map(({ objects }) => objects.length)) * ROW_HEIGHT,
    nodes: Math.ceil(nodes / nodeColumnsOf(nodes, isNarrow)) * (isNarrow ? 76 : 98),
  };
  const karmada = GAP + own.title + own.inputs + 34 + own.binding + 26;
  return { ...own, karmada, cluster: own.header + ROW_HEIGHT + own.objects + own.nodes + GAP };
}

/** It fills the canvas, and is higher than the canvas only at the smallest scale. */
export function layoutOf(canvas: Size, overview: Overview): Layout {
  const isNarrow = canvas.width < NARROW_BELOW_IN_PX;
  const heights = heightsOf(overview, isNarrow);
  const fixed = heights.karmada + heights.cluster + GAP;
  const fitting = Math.min(canvas.width / WIDTH.min, canvas.height / (fixed + LANE_HEIGHT.min));
  const scale = clamp(fitting, SCALE.min, SCALE.max);
  const width = Math.min(WIDTH.max, canvas.width / scale);
  const lane = clamp(canvas.height / scale - fixed, LANE_HEIGHT.min, LANE_HEIGHT.max);
  const karmada = rect(GAP, GAP / 2, width - 2 * GAP, heights.karmada);
  const inner = rect(2 * GAP, karmada.y + GAP + heights.title, width - 4 * GAP, heights.inputs);
  const zones = isNarrow ? 2 : 3;
  const zone = (index: number) => gridBox(inner, index, zones, zones, 20);
  const clusters = { ...karmada, y: bottomOf(karmada) + lane, height: heights.cluster };
  const columns = overview.members.map((_, i, { length }): Column => {
    const box = gridBox(clusters, i, length, length, isNarrow ? 8 : GAP);
    const row = (y: number, height: number) => rect(box.x + 10, y, box.width - 20, height);
    const header = row(box.y, heights.header);
    const objects = row(bottomOf(header) + ROW_HEIGHT, heights.objects);
    // Off centre, so that the binding's name fits beside the first cell.
    const wireX = box.x + (isNarrow ? 46 : box.width / 2 + 16);
    const parts = row(bottomOf(header), ROW_HEIGHT - 8);
    return { box, wireX, header, parts, objects, nodes: row(bottomOf(objects), heights.nodes) };
  });
  return {
    width,
    height: fixed + lane,
    scale,
    isNarrow,
    karmada,
    header: rect(inner.x, karmada.y + 4, isNarrow ? 170 : zone(0).width, 50),
    parts: isNarrow ? rect(200, 18, width - 224, 34) : { ...zone(0), y: inner.y + 46, height: 34 },
    templates: zone(zones - 2),
    policies: zone(zones - 1),
    binding: { ...inner, y: bottomOf(inner) + 34, height: heights.binding },
    columns,
  };
}
