/** Functions of a single value. Models promql/functions.go of Prometheus. */
import { lookupTable } from '../../../../../base/lookup.ts';
import * as elementary from '../go/elementary.ts';

export const VALUE_FUNCTIONS: Readonly<Record<string, (value: number) => number>> = lookupTable({
  abs: Math.abs,
  ceil: Math.ceil,
  floor: Math.floor,
  sqrt: Math.sqrt,
  exp: elementary.exp,
  ln: elementary.ln,
  log2: elementary.log2,
  log10: elementary.log10,
  sin: elementary.sin,
  cos: elementary.cos,
  tan: elementary.tan,
  asin: elementary.asin,
  acos: elementary.acos,
  atan: elementary.atan,
  sinh: elementary.sinh,
  cosh: elementary.cosh,
  tanh: elementary.tanh,
  asinh: elementary.asinh,
  acosh: elementary.acosh,
  atanh: elementary.atanh,
  rad: (value) => (value * Math.PI) / 180,
  deg: (value) => (value * 180) / Math.PI,
  sgn: (value) => (value < 0 ? -1 : value > 0 ? 1 : value),
});

/** Ties go up. */
export function roundTo(value: number, nearest: number): number {
  const inverse = 1 / nearest;
  return Math.floor(value * inverse + 0.5) / inverse;
}
