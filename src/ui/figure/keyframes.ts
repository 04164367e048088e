/** Reduces samples to the keyframes between which a straight line is close enough. */

export interface Keyframe {
  /** The number of its sample. */
  readonly at: number;
  readonly values: readonly number[];
}

function errorOf({ at, values }: Keyframe, from: Keyframe, to: Keyframe): number {
  const share = (at - from.at) / (to.at - from.at);
  let error = 0;
  for (const [i, value] of values.entries())
    error = Math.max(
      error,
      Math.abs((from.values[i] ?? 0) * (1 - share) + (to.values[i] ?? 0) * share - value),
    );
  return error;
}

/** The Ramer–Douglas–Peucker algorithm. The first and the last sample stay. */
export function keyframesOf(samples: readonly Keyframe[], tolerance: number): readonly Keyframe[] {
  const [first, last] = [samples[0], samples.at(-1)];
  if (samples.length < 3 || !first || !last) return samples;
  const errors = samples.map((sample) => errorOf(sample, first, last));
  const worst = Math.max(...errors);
  if (worst <= tolerance) return [first, last];
  const split = errors.indexOf(worst);
  return [
    ...keyframesOf(samples.slice(0, split + 1), tolerance),
    ...keyframesOf(samples.slice(split), tolerance).slice(1),
  ];
}
