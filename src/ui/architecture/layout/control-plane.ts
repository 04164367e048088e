/** Places the control plane, and the clients to its left. */
import type { Inventory } from '../model/inventory.ts';
import { API_GROUP } from '../model/links.ts';
import { type Box, bottomOf, box, type Card, centerY, clamp, place, spread } from './geometry.ts';

export interface ControlPlaneLayout {
  readonly frame: Box;
  /** The frame around the replicas, and the label within it. */
  readonly api: Card;
  readonly apiLabel: Box;
  readonly cards: readonly Card[];
  /** Where requests from the left arrive: below the replicas, or at the side of a single server. */
  readonly busY: number;
  readonly isReplicated: boolean;
}

export const HEADER_HEIGHT = 22;
/** The heights of Raft's arcs, etcd, a gap, the API servers, a gap and the managers, at the smallest size. */
const ROWS = [26, 108, 36, 104, 48, 56] as const;

export function layOutControlPlane(inventory: Inventory, frame: Box): ControlPlaneLayout {
  const stretch = (frame.height - HEADER_HEIGHT - 14) / ROWS.reduce((sum, height) => sum + height, 0);
  const row = (index: number, inset: number): Box => {
    const above = ROWS.slice(0, index).reduce<number>((sum, height) => sum + height, 0);
    const y = frame.y + HEADER_HEIGHT + 4 + above * stretch;
    return box(frame.x + inset, y, frame.width - 2 * inset, (ROWS[index] ?? 0) * stretch);
  };
  const api = row(3, 5);
  const isReplicated = inventory.apiservers.length > 1;
  const replicas = box(frame.x + 11, api.y + 8, frame.width - 22, api.height * (isReplicated ? 0.3 : 0.54));
  const labelY = isReplicated ? api.y + api.height * 0.56 : bottomOf(replicas) + 3;
  return {
    frame,
    api: place({ id: API_GROUP, kind: 'apiserver', name: API_GROUP, aliases: [] }, api),
    apiLabel: box(api.x + 4, labelY, api.width - 8, bottomOf(api) - labelY - 3),
    busY: isReplicated ? Math.round((bottomOf(replicas) + labelY) / 2 + 2) : centerY(replicas),
    isReplicated,
    cards: [
      ...spread(inventory.etcd, row(1, 11), 6),
      ...spread(inventory.apiservers, replicas, 6),
      ...spread(inventory.managers, row(5, 8), 6, [1, 1.52]),
    ],
  };
}

/** The column at the left: whichever card talks to the API servers is level with their bus. */
export function layOutClients(inventory: Inventory, column: Box, busY: number): readonly Card[] {
  const { kubectl, loadBalancer, karmada, members } = inventory;
  const height = Math.round(clamp(column.height * 0.045, 19, 23)) * 2;
  const at = (y: number) => box(column.x, y, column.width, height);
  const gap = clamp(column.height * 0.06, 24, 40);
  const door = at(busY - height / 2);
  const memberRow = box(column.x, bottomOf(column) - 26, column.width, 26);
  return [
    ...(loadBalancer === undefined
      ? [place(kubectl, door)]
      : [place(kubectl, at(door.y - gap - height)), place(loadBalancer, door)]),
    place(karmada, at(memberRow.y - gap - height)),
    ...spread(members, memberRow, 6),
  ];
}
