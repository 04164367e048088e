/** Decides whether faults sever a wire that stands for several links, such as those to a set of replicas. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { type Fault, isOnLink } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { componentOf } from './map-element.ts';

export type Pair = readonly [PartId, PartId];

const cuts = (fault: Fault, [a, b]: Pair): boolean =>
  fault.kind === 'isolate'
    ? fault.part === a || fault.part === b
    : fault.kind === 'cut' && isOnLink(fault, a, b);

/** True if two components at the wire's ends have lost every link between their replicas. */
export function isSevered(pairs: readonly Pair[], faults: readonly Fault[]): boolean {
  if (faults.length === 0) return false;
  const byComponents = groupBy(pairs, (pair) => pair.map(componentOf).join(' '));
  return [...byComponents.values()].some((links) =>
    links.every((link) => faults.some((fault) => cuts(fault, link))),
  );
}
