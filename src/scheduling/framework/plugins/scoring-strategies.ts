/** The strategies of NodeResourcesFit. Models plugins/noderesources least_allocated.go, most_allocated.go, requested_to_capacity_ratio.go. */
import { MAX_NODE_SCORE } from '../framework.ts';
import type { ResourceSpec, ScoringStrategy, ShapePoint } from '../plugin-args.ts';
import type { Share } from './resource-shares.ts';

type Strategy = (resources: readonly ResourceSpec[], shares: readonly Share[]) => number;

export function leastRequested(requested: number, capacity: number): number {
  return requested > capacity ? 0 : Math.trunc(((capacity - requested) * MAX_NODE_SCORE) / capacity);
}

function mostRequested(requested: number, capacity: number): number {
  return Math.trunc((Math.min(requested, capacity) * MAX_NODE_SCORE) / capacity);
}

/** The mean over the resources that the node has, by their weights. */
function weighted(rate: (requested: number, capacity: number) => number): Strategy {
  return (resources, shares) => {
    let sum = 0;
    let weights = 0;
    shares.forEach(({ after, capacity }, i) => {
      if (capacity === 0) return;
      const weight = resources[i]?.weight || 1;
      sum += rate(after, capacity) * weight;
      weights += weight;
    });
    return weights === 0 ? 0 : Math.trunc(sum / weights);
  };
}

export const leastAllocated = weighted(leastRequested);
const mostAllocated = weighted(mostRequested);

/** Straight lines between the points of a shape; the figures are whole numbers, as upstream. */
function onShape(shape: readonly ShapePoint[], percent: number): number {
  const scaled = ({ score }: ShapePoint) => score * (MAX_NODE_SCORE / 10);
  const next = shape.findIndex(({ utilization }) => percent <= utilization);
  const [left, right] = [shape[next - 1], shape[next]];
  if (right === undefined) return shape.length === 0 ? 0 : scaled(shape.at(-1) as ShapePoint);
  if (left === undefined) return scaled(right);
  const rise = (scaled(right) - scaled(left)) * (percent - left.utilization);
  return scaled(left) + Math.trunc(rise / (right.utilization - left.utilization));
}

function byShape(shape: readonly ShapePoint[]): Strategy {
  return (resources, shares) => {
    let sum = 0;
    let weights = 0;
    shares.forEach(({ after, capacity }, i) => {
      if (capacity === 0) return;
      const percent = after > capacity ? 100 : Math.trunc((after * 100) / capacity);
      const score = onShape(shape, percent);
      // A resource that scores nothing does not count at all.
      if (score <= 0) return;
      const weight = resources[i]?.weight || 1;
      sum += score * weight;
      weights += weight;
    });
    return weights === 0 ? 0 : Math.round(sum / weights);
  };
}

export function strategyOf(strategy: ScoringStrategy | undefined): Strategy {
  switch (strategy?.type) {
    case 'MostAllocated':
      return mostAllocated;
    case 'RequestedToCapacityRatio':
      return byShape(strategy.requestedToCapacityRatio?.shape ?? []);
    default:
      return leastAllocated;
  }
}
