/** Finds where a dotted path is written in a YAML document. */
import { isMap, isNode, isScalar, isSeq, type Node } from 'yaml';
import { closestName } from '../../base/edit-distance.ts';
import type { FieldPath } from '../../protocol/step-manifest.ts';

export interface LocatedField {
  readonly path: FieldPath;
  /** The offsets of the keys and list items that lead to it. The last is its own. */
  readonly starts: readonly number[];
  readonly node: Node | undefined;
}

interface Entry {
  readonly step: string | number;
  readonly start: number;
  readonly node: Node | undefined;
}

const nodeOf = (value: unknown): Node | undefined => (isNode(value) ? value : undefined);

export function entriesOf(node: Node | undefined): readonly Entry[] {
  if (isSeq(node))
    return node.items.map((item, step) => ({
      step,
      start: nodeOf(item)?.range?.[0] ?? 0,
      node: nodeOf(item),
    }));
  if (!isMap(node)) return [];
  return node.items.flatMap(({ key, value }) =>
    isScalar(key)
      ? { step: key.source ?? String(key.value), start: key.range?.[0] ?? 0, node: nodeOf(value) }
      : [],
  );
}

/** Returns what is missing, if the document has no such field. */
export function locateField(root: unknown, dotted: string): LocatedField | string {
  const found: Entry[] = [];
  let rest = dotted.replaceAll(/\[(\d+)\]/g, '.$1');
  do {
    const entries = entriesOf(found.length === 0 ? nodeOf(root) : found.at(-1)?.node);
    // Keys of labels and files contain dots, so the longest key that fits wins.
    const entry = entries
      .filter(({ step }) => `${rest}.`.startsWith(`${step}.`))
      .toSorted((a, b) => String(a.step).length - String(b.step).length)
      .at(-1);
    if (entry === undefined) return missingText(found, entries, rest);
    found.push(entry);
    rest = rest.slice(String(entry.step).length + 1);
  } while (rest !== '');
  return {
    path: found.map(({ step }) => step),
    starts: found.map(({ start }) => start),
    node: found.at(-1)?.node,
  };
}

function missingText(found: readonly Entry[], entries: readonly Entry[], rest: string): string {
  const [name = ''] = rest.split('.');
  const owner = found.length === 0 ? 'it' : found.map(({ step }) => step).join('.');
  const names = entries.map(({ step }) => String(step));
  const nearest = /^\d+$/.test(name) ? undefined : closestName(name, names);
  if (nearest !== undefined) return `${owner} has no "${name}". Did you mean "${nearest}"?`;
  return `${owner} has no "${name}"${names.length > 0 ? `, only ${names.slice(0, 8).join(', ')}` : ''}`;
}
