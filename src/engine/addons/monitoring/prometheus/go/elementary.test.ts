import { describe, expect, it } from 'vitest';
import * as own from './elementary.ts';

/** Relative, but for results near zero. */
function isClose(mine: number, theirs: number): boolean {
  if (Number.isNaN(theirs)) return Number.isNaN(mine);
  if (mine === theirs) return true;
  return Math.abs(mine - theirs) <= 2e-14 * Math.max(Math.abs(theirs), 1e-9);
}

const SIZES = [
  0, 1e-300, 1e-9, 0.001, 0.1, 0.25, 0.49, 0.5, 0.51, 0.75, 0.9999, 1, 1.0001, 1.5, 2, 3, 7, 20, 22, 100, 700,
  1e5, 1.777e9, 1e15, 1e300,
];
const VALUES = [
  ...SIZES,
  ...SIZES.map((size) => -size),
  Number.NaN,
  Number.POSITIVE_INFINITY,
  Number.NEGATIVE_INFINITY,
];

describe('elementary functions', () => {
  it.each([
    ['ln', own.ln, Math.log],
    ['log2', own.log2, Math.log2],
    ['log10', own.log10, Math.log10],
    ['exp', own.exp, Math.exp],
    ['sin', own.sin, Math.sin],
    ['cos', own.cos, Math.cos],
    ['tan', own.tan, Math.tan],
    ['asin', own.asin, Math.asin],
    ['acos', own.acos, Math.acos],
    ['atan', own.atan, Math.atan],
    ['sinh', own.sinh, Math.sinh],
    ['cosh', own.cosh, Math.cosh],
    ['tanh', own.tanh, Math.tanh],
    ['asinh', own.asinh, Math.asinh],
    ['acosh', own.acosh, Math.acosh],
    ['atanh', own.atanh, Math.atanh],
  ] as const)('%s agrees with this machine to fourteen digits', (_, mine, theirs) => {
    const limit =
      theirs === Math.sin || theirs === Math.cos || theirs === Math.tan ? 1e16 : Number.POSITIVE_INFINITY;
    const off = VALUES.filter((x) => !(Math.abs(x) > limit && Number.isFinite(x))).filter(
      (x) => !isClose(mine(x), theirs(x)),
    );
    expect(off.map((x) => [x, mine(x), theirs(x)])).toEqual([]);
  });

  it('has powers and angles of two numbers', () => {
    const off: unknown[] = [];
    for (const x of VALUES)
      for (const y of [0, 0.5, 1, 2, 3, -1, -2, 10, 0.1, 1 / 3, -0.5, 300, ...VALUES.slice(-3)]) {
        const expected =
          Math.abs(x) === 1 && !Number.isFinite(y)
            ? x === 1 || !Number.isNaN(y)
              ? 1
              : Number.NaN
            : x === 1
              ? 1
              : x ** y;
        if (!isClose(own.pow(x, y), expected)) off.push(['pow', x, y, own.pow(x, y), expected]);
        if (!isClose(own.atan2(x, y), Math.atan2(x, y)))
          off.push(['atan2', x, y, own.atan2(x, y), Math.atan2(x, y)]);
      }
    expect(off).toEqual([]);
    expect([own.pow(2, 10), own.pow(3, 20), own.log2(1024)]).toEqual([1024, 3486784401, 10]);
  });
});
