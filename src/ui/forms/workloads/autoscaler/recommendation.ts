/** The autoscaler's arithmetic, one stage at a time. Models GetResourceReplicas in replica_calculator.go. */
import { parseQuantity } from '../../../../kube/notation/quantity.ts';
import type { HorizontalPodAutoscaler } from '../../../../kube/types/autoscaling.ts';

const DEFAULT_TOLERANCE = '0.1';

type Behavior = HorizontalPodAutoscaler['spec']['behavior'];

export interface Usage {
  readonly replicas: number;
  /** How many of the replicas have metrics. */
  readonly measured: number;
  /** Their utilization, in percent. */
  readonly average: number;
}

interface Recommendation {
  /** To two decimals. */
  readonly exact: number;
  readonly rounded: number;
  readonly isTolerated: boolean;
  /** The current count while the usage is within the tolerance. */
  readonly wanted: number;
}

/** In whole percent of the requests, rounded down. */
export function utilizationOf(samples: readonly Readonly<{ used: number; requested: number }>[]): number {
  const sum = (field: 'used' | 'requested') => samples.reduce((total, one) => total + one[field], 0);
  return samples.length === 0 ? 0 : Math.floor((100 * sum('used')) / sum('requested'));
}

/** The lowest and the highest utilization that change nothing. */
export function toleratedRangeOf(target: number, behavior: Behavior): readonly [low: number, high: number] {
  const marginOf = (tolerance = DEFAULT_TOLERANCE) => {
    const { amount, scale } = parseQuantity(String(tolerance));
    return target * Number(`${amount}e${scale}`);
  };
  return [
    Math.max(0, target - marginOf(behavior?.scaleDown?.tolerance)),
    target + marginOf(behavior?.scaleUp?.tolerance),
  ];
}

export function recommendationOf(
  { replicas, measured, average }: Usage,
  target: number,
  behavior?: Behavior,
): Recommendation {
  const [total, [low, high]] = [measured * average, toleratedRangeOf(target, behavior)];
  const [exact, rounded] = [Number((total / target).toFixed(2)), Math.ceil(total / target)];
  const isTolerated = low <= total / replicas && total / replicas <= high;
  return { exact, rounded, isTolerated, wanted: isTolerated ? replicas : rounded };
}
