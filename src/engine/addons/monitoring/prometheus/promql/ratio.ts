/** `limit_ratio`: a share of the series, the same ones every time. Models HashRatioSampler of promql/engine.go of Prometheus. */
import { utf8Bytes } from '../../../../../base/encoding/utf8.ts';
import { generalFloat } from '../../../../../base/go/float.ts';
import { xxhash64 } from '../go/xxhash.ts';
import type { Labels } from '../labels.ts';
import type { Annotations } from './annotations.ts';
import { QueryProblem, type Row } from './rows.ts';

/** Texts one after the other, each behind its length: so Prometheus stores labels, and so it hashes them. */
function packed(labels: Labels): Uint8Array {
  const bytes: number[] = [];
  for (const text of labels) {
    const { length } = utf8Bytes(text);
    if (length < 255) bytes.push(length);
    else bytes.push(255, length & 255, (length >> 8) & 255, length >> 16);
    bytes.push(...utf8Bytes(text));
  }
  return Uint8Array.from(bytes);
}

/** Between 0 and 1. */
function sampleOffsetOf(labels: Labels): number {
  return Number(xxhash64(packed(labels))) / 2 ** 64;
}

/** `ratios`: a value a step; a negative one gives the series that its positive counterpart leaves out. */
export function limitRatio(
  ratios: Float64Array,
  rows: readonly Row[],
  annotations: Annotations,
  start: number,
): readonly Row[] {
  const [least, most] = [Math.min(...ratios), Math.max(...ratios)];
  if (least === 0 && most === 0) return [];
  if (ratios.some((ratio) => Number.isNaN(ratio))) throw new QueryProblem('Ratio value is NaN');
  for (const [value, cap] of [
    [most, 1],
    [least, -1],
  ] as const)
    if (Math.abs(value) > 1 && Math.sign(value) === cap)
      annotations.warn(
        `ratio value should be between -1 and 1, got ${generalFloat(value)}, capping to ${cap}`,
        start,
      );
  return rows.flatMap((row) => {
    const place = sampleOffsetOf(row.labels);
    const isChosen = (ratio: number) => (ratio >= 0 ? place < ratio : place >= 1 + Math.max(-1, ratio));
    const present = row.present.map((is, step) => (isChosen(ratios[step] as number) ? is : 0));
    return present.includes(1) ? [{ ...row, present }] : [];
  });
}
