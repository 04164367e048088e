/** Functions that give the same last bit in every browser, which `Math.pow`, `Math.exp` and `Math.log` do not. */
import { naturalLogarithm } from '../../../../base/logarithm.ts';

export function logarithm(x: number): number {
  if (x > 0) return Number.isFinite(x) ? naturalLogarithm(x) : x;
  return x === 0 ? Number.NEGATIVE_INFINITY : Number.NaN;
}

export function exponential(x: number): number {
  if (!(Math.abs(x) < 750)) return x < 0 ? 0 : x * Number.POSITIVE_INFINITY;
  const doublings = Math.round(x / Math.LN2);
  const rest = x - doublings * Math.LN2;
  let sum = 1;
  for (let n = 20; n >= 1; n -= 1) sum = 1 + (sum * rest) / n;
  return sum * power(2, doublings);
}

export function power(base: number, exponent: number): number {
  if (exponent === 0.5) return Math.sqrt(base);
  if (!Number.isInteger(exponent)) return exponential(exponent * logarithm(base));
  let [result, square] = [1, base];
  for (let left = Math.abs(exponent); left > 0; left = Math.floor(left / 2)) {
    if (left % 2 === 1) result *= square;
    square *= square;
  }
  return exponent < 0 ? 1 / result : result;
}
