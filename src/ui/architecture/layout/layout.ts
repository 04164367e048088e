/** Places every card. The result depends on the size and the inventory, never on the layer. */
import type { Component, Inventory } from '../model/inventory.ts';
import { type ControlPlaneLayout, layOutClients, layOutControlPlane } from './control-plane.ts';
import {
  type Box,
  bottomOf,
  box,
  type Card,
  clamp,
  FONT_SIZE_MIN,
  type PictureSize,
  place,
  rightOf,
  type Size,
} from './geometry.ts';
import { layOutNode, type NodeLayout, podFontSizeOf } from './nodes.ts';

export interface Layout extends PictureSize {
  /** Smaller than `fontSize` where that keeps Pods from being folded away. */
  readonly podFontSize: number;
  readonly controlPlane: ControlPlaneLayout;
  readonly nodes: readonly NodeLayout[];
  /** The free strips for wires: left and right of the nodes, and above them. */
  readonly leftGutter: Box;
  readonly rightGutter: Box;
  readonly topLaneY: number;
  readonly legend: Box;
  /** All cards except the frames. */
  readonly cards: readonly Card[];
  /** Cards and the frames of the API servers and nodes, by ID and by alias. */
  readonly index: ReadonlyMap<string, Card>;
}

/** Below this size the picture scrolls. */
const SIZE_MIN: Size = { width: 870, height: 400 };
const MARGIN = 8;
const NODE_HEIGHT_MAX = 180;

/** The width and height that each larger font size needs. */
const FONT_SIZES = [
  { fontSize: 15, width: 1200, height: 450 },
  { fontSize: 14, width: 1000, height: 410 },
  { fontSize: 13, width: 920, height: 400 },
] as const;
/** On screen. Beyond this size, the room is better spent on icons. */
const LEGIBLE_FONT_SIZE = 20;

/** The picture is laid out at `size` and then magnified. A cluster with many add-ons needs more width. */
export function fitPicture(space: Size, isCrowded: boolean): PictureSize & { readonly scale: number } {
  const wanted = isCrowded ? 1240 : 1000;
  const scale = clamp(Math.min(space.width / wanted, space.height / 450), 1, 3);
  // Where it scrolls anyway, it need not fold any Pods.
  const width =
    space.width < SIZE_MIN.width && isCrowded
      ? wanted
      : Math.floor(clamp(space.width / scale, SIZE_MIN.width, 1500));
  const height = Math.floor(clamp(space.height / scale, SIZE_MIN.height, 640));
  const largest = FONT_SIZES.find((needs) => width >= needs.width - 1 && height >= needs.height - 1);
  const fontSize = clamp(Math.ceil(LEGIBLE_FONT_SIZE / scale), FONT_SIZE_MIN, largest?.fontSize ?? 0);
  return { scale, width, height, fontSize };
}

/** Relative widths of the cards with long names. */
const OUTSIDE_WEIGHTS: Readonly<Record<string, number>> = { kibana: 1.45, 'cloud-load-balancer': 1.25 };

function layOutOutside({ outside }: Inventory, row: Box): readonly Card[] {
  const weightOf = ({ kind }: Component) => OUTSIDE_WEIGHTS[kind] ?? 1;
  // The users' wire to the load balancer needs room for a message.
  const gapOf = ({ kind }: Component) => (kind === 'cloud-load-balancer' ? 56 : 8);
  const total = (of: (card: Component) => number) => outside.reduce((sum, card) => sum + of(card), 0);
  const unit = Math.min(150, (row.width + 8 - total(gapOf)) / total(weightOf));
  let right = rightOf(row);
  return outside.map((component) => {
    const width = Math.floor(unit * weightOf(component));
    const card = place(component, box(right - width, row.y, width, row.height));
    right -= width + gapOf(component);
    return card;
  });
}

function indexOf(cards: readonly Card[]): ReadonlyMap<string, Card> {
  return new Map(cards.flatMap((card) => [card.id, ...card.aliases].map((id) => [id, card] as const)));
}

export function layOut(
  inventory: Inventory,
  { width, height, fontSize }: PictureSize,
  pinned: readonly string[],
): Layout {
  const between = (narrow: number, wide: number) =>
    narrow + (wide - narrow) * clamp((width - SIZE_MIN.width) / 370, 0, 1.4);
  const column = (x: number, columnWidth: number) => box(x, MARGIN, columnWidth, height - 2 * MARGIN);
  const clients = column(MARGIN, between(106, 128));
  const frame = column(rightOf(clients) + between(14, 18), between(300, 340));
  const leftGutter = column(rightOf(frame), between(36, 48));
  const rightGutter = column(width - 36, 32);
  const workers = column(rightOf(leftGutter), rightGutter.x - rightOf(leftGutter));
  const outside = box(workers.x, workers.y, workers.width, height < 500 ? 26 : 38);
  const nodesY = bottomOf(outside) + (height < 500 ? 14 : 18);
  const gap = height < 500 ? 6 : 10;
  const pitch = Math.min(NODE_HEIGHT_MAX, (bottomOf(workers) - nodesY + gap) / inventory.nodes.length);
  const podFontSize = podFontSizeOf(inventory.nodes, workers.width, fontSize);
  const nodes = inventory.nodes.map((node, i) =>
    layOutNode(node, box(workers.x, nodesY + i * pitch, workers.width, pitch - gap), {
      pinned,
      fontSize,
      podFontSize,
    }),
  );
  const controlPlane = layOutControlPlane(inventory, frame);
  const cards = [
    ...layOutClients(inventory, clients, controlPlane.busY),
    ...controlPlane.cards,
    ...layOutOutside(inventory, outside),
    ...nodes.flatMap((node) => node.cards),
  ];
  return {
    width,
    height,
    fontSize,
    podFontSize,
    controlPlane,
    nodes,
    leftGutter,
    rightGutter,
    topLaneY: Math.round((bottomOf(outside) + nodesY) / 2),
    legend: box(clients.x, clients.y, clients.width + 8, 140),
    cards,
    index: indexOf([...cards, controlPlane.api, ...nodes.map((node) => node.frame)]),
  };
}
