/**
 * What two runs of the same commands must share to tell the same story. A link types each command at another time than
 * the user did, so generated names, nodes, addresses and durations may differ.
 */
import type { FigureStep } from '../../../figure/figure.ts';

/** So large that little is folded away, which would depend on where the Pods are. */
const CANVAS = { width: 1600, height: 900 };
/** Kubernetes generates suffixes from these characters. */
const GENERATED = /\b[bcdfghjklmnpqrstvwxz2456789]{5}\b/g;
const INCIDENTAL = /\b(?:node|cp)-\d+\b|\d+(?:\.\d+){3}|\b3[0-2]\d{3}\b|\d[\d.]* ?(?:m?s\b|\u79d2)/g;

const masked = (text: string): string => text.replaceAll(GENERATED, '*').replaceAll(INCIDENTAL, '*');

export const captionsOf = (steps: readonly FigureStep[]): string =>
  steps.map(({ what }) => masked(what)).join('\n');

/** The distinct words of a picture, such as its kinds, names and states. The captions have the counts. */
export function wordsOf({ clip }: FigureStep): string {
  const { items, labels } = clip.frameOn(CANVAS);
  const words = [...items, ...labels].flatMap(({ paint }) =>
    paint?.kind === 'text' ? masked(paint.text).split(/\s+/) : [],
  );
  return [...new Set(words.filter((word) => !/[\d*…]/.test(word)))].toSorted().join(' ');
}
