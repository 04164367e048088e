/** Places one whole story on the floor plan. Each place gets the most room that any of its pictures needs. */
import type { Box } from '../diagram/box.ts';
import {
  bottomOf,
  boundsOf,
  encloses,
  inflate,
  overlaps,
  type Rect,
  rect,
  rightOf,
} from '../diagram/geometry.ts';
import type { Density, FloorPicture, PlaceContents } from './picture.ts';

export const FOOTER = 'footer';
const MORE_NODES = 'more-nodes';
const FLOOR_PADDING = 6;
const GAP = 6;
/** On a phone, wires between the nodes and kube-apiserver pass the controllers here. */
const PASSAGE = 30;
/** As a share of the height that a place needs. */
const GROWTH_MAX = 0.8;
const WEIGHTS = { open: 3, used: 1, idle: 0.6 } as const;

export interface FloorLayout {
  /** By the ID of a place. */
  readonly rects: ReadonlyMap<string, Rect>;
  /** The ground of the control plane. */
  readonly floor: Rect;
  /** For each picture, the boxes of its places by their IDs. */
  readonly boxes: readonly ReadonlyMap<string, Box>[];
  readonly fits: boolean;
}

/** A place throughout the story, at one width. */
interface Slot {
  readonly id: string;
  readonly width: number;
  readonly height: number;
  readonly weight: number;
  readonly boxes: readonly (Box | undefined)[];
}

interface Span {
  readonly height: number;
  readonly weight: number;
}

type Select = (picture: FloorPicture) => PlaceContents | undefined;

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

/** The top and the height of each span. They share the spare room by their weights, but do not look empty. */
function stacked(spans: readonly Span[], top: number, height: number): readonly Pick<Rect, 'y' | 'height'>[] {
  const spare = Math.max(0, height - sumOf(spans.map((span) => span.height)));
  const total = sumOf(spans.map(({ weight }) => weight)) || 1;
  const gains = spans.map((span) => Math.min(span.height * GROWTH_MAX, (spare * span.weight) / total));
  let y = top + (spare - sumOf(gains)) / 2;
  return spans.map((span, i) => {
    const own = { y, height: span.height + (gains[i] ?? 0) };
    y += own.height;
    return own;
  });
}

class Planner {
  readonly rects = new Map<string, Rect>();
  readonly slots: Slot[] = [];
  readonly pictures: readonly FloorPicture[];
  readonly density: Density;

  constructor(pictures: readonly FloorPicture[], density: Density) {
    this.pictures = pictures;
    this.density = density;
  }

  /** Zero for a place that is left out. */
  weightOf(select: Select): number {
    const weight = Math.max(0, ...this.pictures.flatMap((one) => WEIGHTS[select(one)?.role ?? 'idle']));
    const { fold, isNarrow } = this.density;
    const isDrawn = this.pictures.some(select) && ((fold < 2 && !isNarrow) || weight > WEIGHTS.idle);
    return isDrawn ? weight : 0;
  }

  slot(select: Select, width: number, weight = this.weightOf(select)): Slot {
    const places = this.pictures.map(select);
    const boxes = places.map((place) => place?.draw(width));
    return this.measured(places.find(Boolean)?.id ?? '', boxes, width, weight);
  }

  measured(id: string, boxes: readonly (Box | undefined)[], width: number, weight: number): Slot {
    const slot = {
      id,
      boxes,
      weight,
      width: Math.max(width, ...boxes.map((box) => box?.width ?? 0)),
      height: Math.max(0, ...boxes.map((box) => box?.height ?? 0)),
    };
    this.slots.push(slot);
    return slot;
  }

  /** Places side by side, as wide as their weights say. A folded one keeps the width of its title. */
  row(selects: readonly Select[], width: number): readonly Slot[] {
    const shown = selects.filter((select) => this.weightOf(select) > 0);
    const isOpen = (select: Select) => this.weightOf(select) === WEIGHTS.open;
    const leastOf = (select: Select) =>
      Math.max(...this.pictures.map((one) => select(one)?.draw(0).width ?? 0));
    const growing = shown.some(isOpen) ? shown.filter(isOpen) : shown;
    const least = new Map(shown.map((select) => [select, isOpen(select) ? 0 : leastOf(select)]));
    const spare = Math.max(0, width - GAP * (shown.length - 1) - sumOf([...least.values()]));
    return shown.map((select) =>
      this.slot(select, (least.get(select) ?? 0) + (growing.includes(select) ? spare / growing.length : 0)),
    );
  }

  put(slots: readonly Slot[], left: number, level: Pick<Rect, 'y' | 'height'> | undefined): void {
    let x = left;
    for (const { id, width } of slots) {
      this.rects.set(id, rect(x, level?.y ?? 0, width, level?.height ?? 0));
      x += width + GAP;
    }
  }

  get nodes(): readonly Select[] {
    const selects = (this.pictures[0]?.nodes ?? []).map(
      (_, i): Select =>
        (one) =>
          one.nodes[i],
    );
    return selects.filter((select) => this.weightOf(select) > 0);
  }

  /** Empty if every node is drawn. */
  moreNodes(width: number): readonly Slot[] {
    const { nodes } = this;
    const boxes = this.pictures.map((one) =>
      one.moreNodes?.(nodes.flatMap((select) => select(one)?.id ?? [])),
    );
    return boxes.some(Boolean) ? [this.measured(MORE_NODES, boxes, width, 0)] : [];
  }

  /** Returns the height that it takes. */
  footer(area: Rect): number {
    const boxes = this.pictures.map(({ footer }) => footer?.(area.width));
    const slot = this.measured(FOOTER, boxes, area.width, 0);
    this.put([slot], area.x, { y: bottomOf(area) - slot.height, height: slot.height });
    return slot.height && slot.height + GAP;
  }
}

const spanOf = (slots: readonly Slot[]): Span => ({
  height: Math.max(0, ...slots.map(({ height }) => height)),
  weight: Math.max(0, ...slots.map(({ weight }) => weight)),
});

/** Stacks rows of places with a gap before each. Returns the height that they need. */
function putRows(
  planner: Planner,
  rows: readonly (readonly [gap: Span, left: number, slots: readonly Slot[]])[],
  area: Rect,
): number {
  const filled = rows.filter(([, , slots]) => slots.length > 0);
  const spans = filled.flatMap(([gap, , slots], i) => [
    i === 0 ? { height: 0, weight: 0 } : gap,
    spanOf(slots),
  ]);
  const levels = stacked(spans, area.y, area.height);
  for (const [i, [, left, slots]] of filled.entries()) planner.put(slots, left, levels[2 * i + 1]);
  return sumOf(spans.map(({ height }) => height));
}

/** Clients on the left, the control plane in the middle, then the nodes, and users beyond them. */
function layOutWide(planner: Planner, body: Rect): number {
  const { label } = planner.density.scale;
  const client = planner.slot((one) => one.client, 0);
  const selectUsers: Select = (one) => one.users;
  const users = planner.weightOf(selectUsers) > 0 ? [planner.slot(selectUsers, label * 7)] : [];
  const left = body.x + client.width + label + FLOOR_PADDING;
  const outlet = label * (planner.nodes.length > 0 ? 6.6 : 0);
  const right = body.x + body.width - sumOf(users.map(({ width }) => width + label * 5.5));
  const room = right - left - outlet - FLOOR_PADDING;
  const wanted = planner.nodes.flatMap((select) =>
    planner.pictures.map((one) => select(one)?.widthInEm ?? 0),
  );
  const nodesWidth = Math.min(room / 2, label * Math.max(0, ...wanted));
  const width = room - nodesWidth;
  // The label of the client's request goes before kube-apiserver.
  const isCalled = planner.pictures.some(({ messages }) =>
    messages.some(({ from }) => from.includes(client.id)),
  );
  const indent =
    planner.weightOf((one) => one.apiserver) === WEIGHTS.open && !isCalled
      ? label * 2
      : Math.min(label * 7, width * 0.16);
  const server = planner.slot((one) => one.apiserver, width - indent, 0.4);
  const etcd = planner.slot(
    (one) => one.etcd,
    width,
    Math.min(
      2,
      planner.weightOf((one) => one.etcd),
    ),
  );
  const lower = planner.row([(one) => one.controllers, (one) => one.scheduler], width);
  const planeHeight = putRows(
    planner,
    [
      [{ height: 0, weight: 0 }, left, [etcd]],
      [{ height: label * 1.9, weight: 0.8 }, left + indent, [server]],
      [{ height: label * 2.6, weight: 0.5 }, left, lower],
    ],
    inflate(body, -FLOOR_PADDING),
  );
  const gap = { height: GAP, weight: 0 };
  const nodes = planner.nodes.map(
    (select) => [gap, right - nodesWidth, [planner.slot(select, nodesWidth)]] as const,
  );
  const nodesHeight = putRows(
    planner,
    [...nodes, [gap, right - nodesWidth, planner.moreNodes(nodesWidth)]],
    body,
  );
  const level = planner.rects.get(server.id) ?? body;
  const height = Math.max(client.height, label * 4);
  planner.put([client], body.x, { y: level.y + (level.height - height) / 2, height });
  const usersHeight = spanOf(users).height;
  const usersLevel =
    spanOf(users).weight === WEIGHTS.open
      ? body
      : { y: body.y + (body.height - usersHeight) / 2, height: usersHeight };
  planner.put(users, right + label * 5.5, usersLevel);
  return Math.max(planeHeight + 2 * FLOOR_PADDING, nodesHeight, usersHeight);
}

/** The wide order in less width: folded nodes are narrow, and users are below them. */
function layOutBesidePanel(planner: Planner, body: Rect): number {
  const { pictures, nodes } = planner;
  const { label } = planner.density.scale;
  const client = planner.slot((one) => one.client, 0);
  const selectUsers: Select = (one) => one.users;
  const hasUsers = planner.weightOf(selectUsers) > 0;
  const hasOpenNode = nodes.some((select) => planner.weightOf(select) === WEIGHTS.open);
  const isCalled = pictures.some(({ messages }) => messages.some(({ from }) => from.includes(client.id)));
  const left = body.x + client.width + label;
  // The users' requests reach the nodes from the right.
  const right = rightOf(body) - (hasUsers ? label * 2 : 0);
  const nodesWidth = hasOpenNode ? (right - left) * 0.46 : label * 9;
  const outlet = label * (hasOpenNode ? 4 : 2.4);
  const width = right - nodesWidth - outlet - left;
  const indent = isCalled ? Math.min(label * 8.5, width * 0.3) : label * 2;
  const server = planner.slot((one) => one.apiserver, width - indent, 0.4);
  const selectEtcd: Select = (one) => one.etcd;
  const etcd = planner.slot(selectEtcd, width, Math.min(2, planner.weightOf(selectEtcd)));
  // The spare height goes to etcd and to the arrows, not to boxes that have only a note.
  const lower = planner
    .row([(one) => one.controllers, (one) => one.scheduler], width)
    .map((slot) => ({ ...slot, weight: WEIGHTS.idle }));
  const planeHeight = putRows(
    planner,
    [
      [{ height: 0, weight: 0 }, left, [etcd]],
      [{ height: label * 3.4, weight: 4 }, left + indent, [server]],
      [{ height: label * 2.6, weight: 0.5 }, left, lower],
    ],
    inflate(body, -FLOOR_PADDING),
  );
  const gap = { height: GAP, weight: 0 };
  const nodesLeft = right - nodesWidth;
  const users = hasUsers ? [planner.slot(selectUsers, label * 6, 0)] : [];
  const nodesHeight = putRows(
    planner,
    [
      ...nodes.map((select) => [gap, nodesLeft, [planner.slot(select, nodesWidth)]] as const),
      [gap, nodesLeft, planner.moreNodes(nodesWidth)],
      [{ height: label * 3, weight: 0 }, nodesLeft, users],
    ],
    body,
  );
  const level = planner.rects.get(server.id) ?? body;
  const height = Math.max(client.height, label * 4);
  planner.put([client], body.x, { y: level.y + (level.height - height) / 2, height });
  return Math.max(planeHeight + 2 * FLOOR_PADDING, nodesHeight);
}

/** The same order from top to bottom. The client sits beside the controllers. */
function layOutNarrow(planner: Planner, body: Rect): number {
  const { label } = planner.density.scale;
  const inner = inflate(body, -FLOOR_PADDING);
  const passage = planner.nodes.length > 0 ? PASSAGE : 0;
  const lane = { height: label * 2.4, weight: 0.6 };
  const gap = { height: GAP, weight: 0 };
  const { nodes } = planner;
  const open = nodes.filter((select) => planner.weightOf(select) === WEIGHTS.open);
  const folded = nodes.filter((select) => !open.includes(select));
  const lower = planner.row(
    [(one) => one.client, (one) => one.controllers, (one) => one.scheduler],
    inner.width - passage,
  );
  const outlet = lower.length > 0 ? { height: label * 1.4, weight: 0.6 } : lane;
  const nodeRows = [
    ...open.map((select) => [planner.slot(select, inner.width)]),
    planner.row(folded, inner.width),
  ];
  const height = putRows(
    planner,
    [
      [gap, inner.x, [planner.slot((one) => one.etcd, inner.width, 1)]],
      [
        { height: label * 1.7, weight: 0.6 },
        inner.x,
        [planner.slot((one) => one.apiserver, inner.width, 0.3)],
      ],
      [lane, inner.x, lower],
      ...nodeRows.map((slots, i) => [i === 0 ? outlet : gap, inner.x, slots] as const),
      [{ height: 0, weight: 0 }, inner.x, planner.moreNodes(inner.width)],
      [lane, inner.x, planner.row([(one) => one.users], inner.width)],
    ],
    inner,
  );
  return height + 2 * FLOOR_PADDING;
}

export function layOutStory(pictures: readonly FloorPicture[], density: Density, area: Rect): FloorLayout {
  const planner = new Planner(pictures, density);
  const body = { ...area, height: area.height - planner.footer(area) };
  const sideBySide = density.isBesidePanel ? layOutBesidePanel : layOutWide;
  const height = (density.isNarrow ? layOutNarrow : sideBySide)(planner, body);
  const { rects, slots } = planner;
  const [first] = pictures;
  const plane = [first?.etcd, first?.apiserver, first?.controllers, first?.scheduler].flatMap(
    (place) => rects.get(place?.id ?? '') ?? [],
  );
  const placed = [...rects.values()].filter((one) => one.height > 0);
  const isApart = placed.every((one, i) =>
    placed.slice(i + 1).every((other) => !overlaps(inflate(one, -0.5), other)),
  );
  return {
    rects,
    floor: inflate(boundsOf(plane), FLOOR_PADDING),
    boxes: pictures.map(
      (_, i) => new Map(slots.flatMap(({ id, boxes }) => (boxes[i] ? [[id, boxes[i]] as const] : []))),
    ),
    fits: height <= body.height + 0.01 && isApart && encloses(inflate(area, 0.5), boundsOf(placed)),
  };
}
