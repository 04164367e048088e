/** The order of a result, which counts at one time only. Models funcSort and its kin in promql/functions.go of Prometheus. */
import { compareLabels, valueOf } from '../labels.ts';
import type { Row } from './rows.ts';

/** Like facette/natsort: digits in a text count as a number. */
function isNaturallyBefore(a: string, b: string): boolean {
  const parts = (text: string) => text.match(/\d+|\D+/g) ?? [];
  const [left, right] = [parts(a), parts(b)];
  for (let i = 0; i < left.length; i += 1) {
    const [mine, other] = [left[i] as string, right[i]];
    if (other === undefined) return false;
    if (mine === other) continue;
    const numbers = [Number(mine), Number(other)] as const;
    if (/^\d/.test(mine) && /^\d/.test(other) && numbers[0] !== numbers[1]) return numbers[0] < numbers[1];
    return mine < other;
  }
  return left.length < right.length;
}

function byLabels(names: readonly string[]): (a: Row, b: Row) => number {
  return (a, b) => {
    for (const name of names) {
      const [left, right] = [valueOf(a.labels, name), valueOf(b.labels, name)];
      if (left !== right) return isNaturallyBefore(left, right) ? -1 : 1;
    }
    return compareLabels(a.labels, b.labels);
  };
}

/** Values that are no number come last, in either direction. */
function byValue(direction: number): (a: Row, b: Row) => number {
  return (a, b) => {
    const [left, right] = [a.values[0] as number, b.values[0] as number];
    if (Number.isNaN(left) || Number.isNaN(right))
      return Number(Number.isNaN(left)) - Number(Number.isNaN(right));
    return left === right ? 0 : left < right ? -direction : direction;
  };
}

export function orderRows(name: string, rows: readonly Row[], labels: readonly string[]): readonly Row[] {
  if (name === 'sort' || name === 'sort_desc') return [...rows].sort(byValue(name === 'sort' ? 1 : -1));
  const sorted = [...rows].sort(byLabels(labels));
  return name === 'sort_by_label' ? sorted : sorted.reverse();
}
