/** Maps the progress of a motion, 0 to 1, to the progress of one of its parts. */
import { clamp } from './geometry.ts';

/** 0 up to `from`, 1 from `to` on, and linear in between. `from` may be the greater one. */
export const ramp = (value: number, from: number, to: number): number => clamp((value - from) / (to - from));

/** For things that appear, open or change colour. */
export function ease(value: number, from: number, to: number): number {
  const share = ramp(value, from, to);
  return share < 0.5 ? 4 * share ** 3 : 1 - (2 - 2 * share) ** 3 / 2;
}

/** Gentler than `ease`, for things that travel and for the camera. */
export const glide = (value: number, from: number, to: number): number =>
  0.5 - Math.cos(ramp(value, from, to) * Math.PI) / 2;
