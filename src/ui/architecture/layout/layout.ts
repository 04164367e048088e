/** Places every card. The result depends on the size and the inventory, never on the layer. */
import type { Inventory } from '../model/inventory.ts';
import { type ControlPlaneLayout, layOutClients, layOutControlPlane } from './control-plane.ts';
import { type Box, bottomOf, box, type Card, clamp, place, rightOf, type Size } from './geometry.ts';
import { layOutNode, type NodeLayout } from './nodes.ts';

export interface Layout extends Size {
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

/** The picture is laid out at `size` and then magnified. A cluster with many add-ons needs more width. */
export function fitPicture(space: Size, isCrowded: boolean): Size & { readonly scale: number } {
  const wanted = isCrowded ? 1240 : 1000;
  const scale = clamp(Math.min(space.width / wanted, space.height / 450), 1, 3);
  return {
    scale,
    // Where it scrolls anyway, it need not fold any Pods.
    width:
      space.width < SIZE_MIN.width && isCrowded
        ? wanted
        : Math.floor(clamp(space.width / scale, SIZE_MIN.width, 1500)),
    height: Math.floor(clamp(space.height / scale, SIZE_MIN.height, 640)),
  };
}

function layOutOutside({ outside }: Inventory, row: Box): readonly Card[] {
  const gap = 8;
  const width = Math.floor(Math.min(150, (row.width + gap) / outside.length - gap));
  return outside.map((component, i) =>
    place(component, box(rightOf(row) - width - i * (width + gap), row.y, width, row.height)),
  );
}

function indexOf(cards: readonly Card[]): ReadonlyMap<string, Card> {
  return new Map(cards.flatMap((card) => [card.id, ...card.aliases].map((id) => [id, card] as const)));
}

export function layOut(inventory: Inventory, { width, height }: Size, pinned: readonly string[]): Layout {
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
  const nodes = inventory.nodes.map((node, i) =>
    layOutNode(node, box(workers.x, nodesY + i * pitch, workers.width, pitch - gap), pinned),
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
