/** Keeps an autoscaler from following every change at once. Models stabilizeRecommendation and stabilizeRecommendationWithBehaviors. */
import type { Recommendation } from './types.ts';

export interface Stabilized {
  readonly replicas: number;
  /** With the latest one, without those that no window reaches any more. */
  readonly recommendations: readonly Recommendation[];
}

export interface Windows {
  readonly upInSeconds: number;
  readonly downInSeconds: number;
}

/** For an autoscaler without a `behavior`: the highest that was asked for within the window. */
export function stabilizeDown(
  recommendations: readonly Recommendation[],
  wanted: number,
  windowInSeconds: number,
  nowUs: number,
): Stabilized {
  const recent = recommendations.filter(({ atUs }) => atUs >= nowUs - windowInSeconds * 1_000_000);
  return {
    replicas: Math.max(wanted, ...recent.map(({ replicas }) => replicas)),
    recommendations: [...recent, { replicas: wanted, atUs: nowUs }],
  };
}

/** Up no further than the lowest, down no further than the highest that was asked for within the window of that direction. */
export function stabilize(
  recommendations: readonly Recommendation[],
  current: number,
  wanted: number,
  { upInSeconds, downInSeconds }: Windows,
  nowUs: number,
): Stabilized {
  const upSinceUs = nowUs - upInSeconds * 1_000_000;
  const downSinceUs = nowUs - downInSeconds * 1_000_000;
  let lowest = wanted;
  let highest = wanted;
  for (const { replicas, atUs } of recommendations) {
    if (atUs > upSinceUs) lowest = Math.min(lowest, replicas);
    if (atUs > downSinceUs) highest = Math.max(highest, replicas);
  }
  const sinceUs = Math.min(upSinceUs, downSinceUs);
  return {
    replicas: Math.min(Math.max(current, lowest), highest),
    recommendations: [
      ...recommendations.filter(({ atUs }) => atUs >= sinceUs),
      { replicas: wanted, atUs: nowUs },
    ],
  };
}
