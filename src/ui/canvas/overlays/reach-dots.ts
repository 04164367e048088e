/** A low node draws its Pods as dots. The routes do not know those, and end in the middle of the node. */
import type { HopEvent } from '../../../protocol/trace.ts';
import { mapElementOf } from '../../cluster-model/components/map-element.ts';
import type { Item, Wire } from '../../diagram/frame.ts';
import { bottomOf, centreOf, point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';

function dotOf(items: readonly Item[], key: string): Rect | undefined {
  for (const { paint, evidence, rect: at } of items) {
    if (paint?.kind !== 'dots' || evidence?.kind !== 'count') continue;
    const i = evidence.of.findIndex((one) => one.kind === 'object' && one.key === key);
    const { pitch, columns } = paint;
    if (i >= 0)
      return rect(at.x + (i % columns) * pitch, at.y + Math.floor(i / columns) * pitch, pitch, pitch);
  }
  return undefined;
}

/** Extends the wire of a message between a kernel and a Pod to the Pod's dot. */
export function reachingDot(wire: Wire, hops: readonly HopEvent[], items: readonly Item[]): Wire {
  const { evidence } = wire;
  const hop = hops.find(({ id }) => evidence?.kind === 'observed' && evidence.events.includes(id));
  if (hop?.wire !== 'syscall') return wire;
  const [source, target] = [hop.from, hop.to].map((part) => dotOf(items, mapElementOf(part)));
  const points = source ? wire.points.toReversed() : wire.points;
  const [dot, end] = [source ?? target, points.at(-1)];
  if (dot === undefined || end === undefined || rightOf(dot) > end.x) return wire;
  const y = end.y >= dot.y && end.y <= bottomOf(dot) ? end.y : centreOf(dot).y;
  const longer = [...points, ...(y === end.y ? [] : [point(end.x, y)]), point(rightOf(dot), y)];
  return { ...wire, points: source ? longer.toReversed() : longer };
}
