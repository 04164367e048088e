/** The things in the overview that move, each with its box: papers, replica cells and Pods. */
import { bottomOf, centreOf, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import type { NodeOfCluster, PodOfCluster } from './cluster-view.ts';
import { CELL, cellBox, type Column, gridBox, type Layout, nodeColumnsOf } from './layout.ts';
import type { ObjectSummary } from './object-summaries.ts';
import type { Coloured, Member, Overview } from './overview.ts';
import type { TemplatePlacement } from './placement.ts';

/** More cells would be too thin to see. */
const CELLS_MAX = 24;

export interface Sheet extends Coloured<ObjectSummary> {
  readonly box: Rect;
  /** One for each replica. */
  readonly cells: readonly Rect[];
}

export function sheetsIn(area: Rect, objects: readonly Coloured<ObjectSummary>[]): readonly Sheet[] {
  return objects.map((object, i) => {
    const box = gridBox(area, i, objects.length, 1);
    const count = Math.min(CELLS_MAX, object.replicas ?? 0);
    const height = Math.min(CELL.height, box.height - 16);
    const x = box.x + (box.height > 80 ? Math.max(142, box.width / 2 - 50) : box.width * 0.66);
    const row = rect(x, centreOf(box).y - height / 2, rightOf(box) - 20 - x, height);
    return { ...object, box, cells: Array.from({ length: count }, (_, j) => cellBox(row, j, count)) };
  });
}

export function sheetsOf({ inputs }: Overview, { templates, policies }: Layout): readonly Sheet[] {
  return [templates, policies].flatMap((area) =>
    sheetsIn(
      area,
      inputs.filter(({ isTemplate }) => isTemplate === (area === templates)),
    ),
  );
}

/** A replica that a binding assigns to a member. */
export interface Cell {
  readonly id: string;
  readonly placement: Coloured<TemplatePlacement>;
  readonly member: string;
  readonly box: Rect;
  /** It was evicted from this member, and no other has it yet. */
  readonly isEvicted: boolean;
}

export const assignedCountOf = ({ shares }: TemplatePlacement): number =>
  Object.values(shares).reduce((sum, { replicas }) => sum + (replicas ?? 0), 0);

/** A member's replicas now, and before the latest decision, which is the first placement. */
export function replicasIn(placements: readonly TemplatePlacement[], member: string) {
  const [latest, ...others] = placements.map(({ shares }) => shares[member]);
  const rest = others.reduce((sum, share) => sum + (share?.replicas ?? 0), 0);
  const count = rest + (latest?.replicas ?? 0);
  return { count, former: rest + (latest?.before ?? count - rest) };
}

export function cellsOf({ placements, members }: Overview, { binding, columns }: Layout): readonly Cell[] {
  return members.flatMap(({ name: member }, i) => {
    const own = placements.flatMap((placement) => {
      const share = placement.shares[member];
      // An object without replicas, such as a Service, is one cell.
      const assigned = share?.replicas ?? 1;
      const isShort = assignedCountOf(placement) < (placement.replicas ?? 0);
      const length = Math.min(CELLS_MAX, Math.max(assigned, isShort ? (share?.before ?? 0) : 0));
      return Array.from({ length }, (_, j) => ({
        id: `${placement.key} ${member} ${j}`,
        placement,
        member,
        isEvicted: j >= assigned,
      }));
    });
    const { wireX, box } = columns[i] as Column;
    const x = wireX - CELL.width / 2;
    const row = rect(x, bottomOf(binding) - 11 - CELL.height, rightOf(box) - 84 - x, CELL.height);
    return own.map((cell, j) => ({ ...cell, box: cellBox(row, j, own.length) }));
  });
}

/** Pods without a node get a box after the nodes, with an empty name. */
export function nodesOf(
  { nodes, waiting }: Member,
  column: Column,
  { isNarrow }: Layout,
): readonly (NodeOfCluster & { readonly box: Rect })[] {
  const all = waiting.length === 0 ? nodes : [...nodes, { name: '', isReady: true, pods: waiting }];
  const columns = nodeColumnsOf(all.length, isNarrow);
  return all.map((node, i) => ({ ...node, box: gridBox(column.nodes, i, all.length, columns) }));
}

export interface Tile extends PodOfCluster {
  readonly member: string;
  readonly node: string;
  readonly box: Rect;
}

export function tilesOf({ members }: Overview, layout: Layout): readonly Tile[] {
  return members.flatMap((member, i) =>
    nodesOf(member, layout.columns[i] as Column, layout).flatMap(({ name: node, pods, box }) => {
      const area = rect(box.x + 7, box.y + 33, box.width - 14, box.height - 40);
      const columns = Math.ceil(Math.sqrt(pods.length * (layout.isNarrow ? 1 : 0.75)));
      return pods.map((pod, j) => ({
        ...pod,
        member: member.name,
        node,
        box: gridBox(area, j, pods.length, columns, 5),
      }));
    }),
  );
}
