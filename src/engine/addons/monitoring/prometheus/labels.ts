/**
 * Labels of a series: name, value, name, value …, sorted by name, without empty values. One flat array is the smallest
 * form that can be compared, printed and cut without a lookup. Models model/labels of Prometheus.
 */
import { quote } from '../../../../base/go/quote.ts';

export type Labels = readonly string[];

export const NO_LABELS: Labels = [];
export const METRIC_NAME = '__name__';

/** Names that say what the metric is, not which one: an operation that makes another metric of it drops them. */
const ABOUT_THE_METRIC: ReadonlySet<string> = new Set([METRIC_NAME, '__type__', '__unit__']);

const byName = (a: readonly [string, string], b: readonly [string, string]): number =>
  a[0] < b[0] ? -1 : a[0] > b[0] ? 1 : 0;

/** Labels from pairs in any order. The last of several with one name counts. */
export function labelsFrom(pairs: Iterable<readonly [name: string, value: string]>): Labels {
  const last = new Map(pairs);
  return [...last]
    .filter(([, value]) => value !== '')
    .sort(byName)
    .flat();
}

export function labelsOf(record: Readonly<Record<string, string>>): Labels {
  return labelsFrom(Object.entries(record));
}

export function recordOf(labels: Labels): Readonly<Record<string, string>> {
  const record: Record<string, string> = {};
  for (let i = 0; i < labels.length; i += 2) record[labels[i] as string] = labels[i + 1] as string;
  return record;
}

/** The value of a label; empty when it is not there, which means the same. */
export function valueOf(labels: Labels, name: string): string {
  for (let i = 0; i < labels.length; i += 2) if (labels[i] === name) return labels[i + 1] as string;
  return '';
}

/** One text for one set of labels. No valid name or value holds the character between them. */
export function keyOf(labels: Labels): string {
  return labels.join('\u{FFFF}');
}

function filtered(labels: Labels, isKept: (name: string) => boolean): Labels {
  const kept: string[] = [];
  for (let i = 0; i < labels.length; i += 2)
    if (isKept(labels[i] as string)) kept.push(labels[i] as string, labels[i + 1] as string);
  return kept.length === labels.length ? labels : kept;
}

export function keeping(labels: Labels, names: ReadonlySet<string>): Labels {
  return filtered(labels, (name) => names.has(name));
}

export function without(labels: Labels, names: ReadonlySet<string>): Labels {
  return filtered(labels, (name) => !names.has(name));
}

/** Labels of what was computed from a metric. */
export function withoutMetric(labels: Labels): Labels {
  // `__name__` sorts before nearly all others: most of the time it is enough to look at the first.
  return filtered(labels, (name) => !ABOUT_THE_METRIC.has(name));
}

/** These labels with one set, or taken away by an empty value. */
export function withLabel(labels: Labels, name: string, value: string): Labels {
  const changed: string[] = [];
  let isPlaced = value === '';
  for (let i = 0; i < labels.length; i += 2) {
    const other = labels[i] as string;
    if (!isPlaced && other >= name) {
      changed.push(name, value);
      isPlaced = true;
    }
    if (other !== name) changed.push(other, labels[i + 1] as string);
  }
  if (!isPlaced) changed.push(name, value);
  return changed;
}

/** Order in which Prometheus lists series. */
export function compareLabels(a: Labels, b: Labels): number {
  const shared = Math.min(a.length, b.length);
  for (let i = 0; i < shared; i += 1) {
    const left = a[i] as string;
    const right = b[i] as string;
    if (left !== right) return left < right ? -1 : 1;
  }
  return a.length - b.length;
}

const PLAIN_NAME = /^[a-zA-Z_][a-zA-Z0-9_]*$/;

/** Whether a name needs no quotes in an expression. */
export function isPlainName(name: string): boolean {
  return PLAIN_NAME.test(name);
}

export function nameText(name: string): string {
  return isPlainName(name) ? name : quote(name);
}

/** `{__name__="up", job="node"}`, as messages of Prometheus show a series. */
export function labelsText(labels: Labels): string {
  const pairs: string[] = [];
  for (let i = 0; i < labels.length; i += 2)
    pairs.push(`${nameText(labels[i] as string)}=${quote(labels[i + 1] as string)}`);
  return `{${pairs.join(', ')}}`;
}
