/** Labels of alerts, and the texts by which Alertmanager tells groups and alerts apart. */
import { utf8Bytes } from '../../../../../base/encoding/utf8.ts';

export type Labels = Readonly<Record<string, string>>;

const sorted = (labels: Labels) => Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1));

/** `{alertname="Down", job="web"}` */
export function labelsText(labels: Labels): string {
  return `{${sorted(labels)
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    .join(', ')}}`;
}

/** The order of alerts in a notification: by `job`, `instance`, and then all labels. Models AlertSlice.Less. */
export function compareLabels(a: Labels, b: Labels): number {
  for (const name of ['job', 'instance']) {
    const [x, y] = [a[name], b[name]];
    if (x !== y) return y === undefined || (x !== undefined && x < y) ? -1 : 1;
  }
  // LabelSet.Before: fewer labels first, and a missing label before any value.
  const bySize = Object.keys(a).length - Object.keys(b).length;
  const name = Object.keys({ ...a, ...b })
    .sort()
    .find((one) => a[one] !== b[one]);
  if (bySize !== 0 || name === undefined) return bySize;
  return (a[name] ?? '') < (b[name] ?? '') ? -1 : 1;
}

const OFFSET = 14_695_981_039_346_656_037n;
const PRIME = 1_099_511_628_211n;
const SEPARATOR = 255;

/** FNV-1a of all names and values, as the API shows it. Models LabelSet.Fingerprint of prometheus/common. */
export function fingerprintOf(labels: Labels): string {
  let hash = OFFSET;
  const add = (byte: number) => {
    hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * PRIME);
  };
  for (const pair of sorted(labels))
    for (const text of pair) {
      for (const byte of utf8Bytes(text)) add(byte);
      add(SEPARATOR);
    }
  return hash.toString(16).padStart(16, '0');
}
