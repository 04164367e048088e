/** The shell's random numbers: Mulberry32, whose state is one integer. */
import { characterOfByte } from '../syntax/escapes.ts';

export interface RandomSource {
  randomState: number;
}

/** A number in [0, 2^32). */
export function nextRandom(source: RandomSource): number {
  source.randomState = (source.randomState + 0x6d_2b_79_f5) | 0;
  let mixed = Math.imul(source.randomState ^ (source.randomState >>> 15), source.randomState | 1);
  mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
  return (mixed ^ (mixed >>> 14)) >>> 0;
}

export const randomBytes = (source: RandomSource, count: number): string =>
  Array.from({ length: count }, () => characterOfByte(nextRandom(source) & 255)).join('');
