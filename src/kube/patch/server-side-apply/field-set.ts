/** Sets of fields of an object, as managedFields have them. Models fieldpath of sigs.k8s.io/structured-merge-diff. */
import { isObject, type JsonObject } from '../../json/value.ts';

/** One step of a path as it stands in FieldsV1: `f:spec`, `k:{"name":"web"}`, `v:"a"`. */
export type Element = string;
export type Path = readonly Element[];

interface Node {
  readonly isMember: boolean;
  readonly below: FieldSet;
}
export type FieldSet = ReadonlyMap<Element, Node>;

export const NO_FIELDS: FieldSet = new Map();

export const fieldElement = (name: string): Element => `f:${name}`;
export const valueElement = (value: unknown): Element => `v:${JSON.stringify(value)}`;

/** `values` by the names of the keys, in the order of the alphabet. */
export function keyElement(values: Readonly<Record<string, unknown>>): Element {
  const names = Object.keys(values).sort();
  return `k:${JSON.stringify(Object.fromEntries(names.map((name) => [name, values[name]])))}`;
}

interface OpenNode {
  isMember: boolean;
  readonly below: Map<Element, OpenNode>;
}

/** Gathers paths; the whole object is nobody's field. */
export class FieldSetBuilder {
  private readonly root = new Map<Element, OpenNode>();

  insert(path: Path): void {
    let level = this.root;
    path.forEach((element, i) => {
      const node = level.get(element) ?? { isMember: false, below: new Map<Element, OpenNode>() };
      level.set(element, node);
      if (i === path.length - 1) node.isMember = true;
      level = node.below;
    });
  }

  build(): FieldSet {
    return this.root;
  }
}

/** What `combine` makes of the nodes of both, element by element; empty nodes are left out. */
function zip(
  a: FieldSet,
  b: FieldSet,
  combine: (mine: Node | undefined, other: Node | undefined) => Node | undefined,
): FieldSet {
  const all = new Map<Element, Node>();
  for (const element of new Set([...a.keys(), ...b.keys()])) {
    const node = combine(a.get(element), b.get(element));
    if (node !== undefined && (node.isMember || node.below.size > 0)) all.set(element, node);
  }
  return all;
}

export const union = (a: FieldSet, b: FieldSet): FieldSet =>
  zip(a, b, (mine, other) =>
    mine === undefined || other === undefined
      ? (mine ?? other)
      : { isMember: mine.isMember || other.isMember, below: union(mine.below, other.below) },
  );

export const intersection = (a: FieldSet, b: FieldSet): FieldSet =>
  zip(a, b, (mine, other) =>
    mine === undefined || other === undefined
      ? undefined
      : { isMember: mine.isMember && other.isMember, below: intersection(mine.below, other.below) },
  );

/** `isDeep`: what lies below a member of the other goes, too. */
export const difference = (a: FieldSet, b: FieldSet, isDeep = false): FieldSet =>
  zip(a, b, (mine, other) => {
    if (mine === undefined || other === undefined) return mine;
    if (isDeep && other.isMember) return undefined;
    return { isMember: mine.isMember && !other.isMember, below: difference(mine.below, other.below, isDeep) };
  });

/** All members in the order of the alphabet, those of one level in front of what is below it. */
export function* pathsOf(set: FieldSet, above: Path = []): Generator<Path> {
  const elements = [...set.keys()].sort();
  for (const element of elements) if (set.get(element)?.isMember) yield [...above, element];
  for (const element of elements) yield* pathsOf(set.get(element)?.below ?? NO_FIELDS, [...above, element]);
}

const shown = (value: unknown): string => JSON.stringify(value) ?? 'null';

/** `.spec.containers[name="web"].image`, as messages have it. */
export function pathText(path: Path): string {
  return path
    .map((element) => {
      const rest = element.slice(2);
      if (element.startsWith('f:')) return `.${rest}`;
      if (element.startsWith('v:')) return `[=${rest}]`;
      if (!element.startsWith('k:')) return `[${rest}]`;
      const values = JSON.parse(rest) as JsonObject;
      return `[${Object.entries(values)
        .map(([name, value]) => `${name}=${shown(value)}`)
        .join()}]`;
    })
    .join('');
}

/** As `fieldsV1` has it. */
export function toFieldsV1(set: FieldSet): JsonObject {
  const elements = [...set.keys()].sort();
  return Object.fromEntries(
    elements.map((element) => {
      const { isMember, below } = set.get(element) as Node;
      const fields = toFieldsV1(below);
      return [element, isMember && below.size > 0 ? { '.': {}, ...fields } : fields];
    }),
  );
}

export function fromFieldsV1(fields: JsonObject): FieldSet {
  const set = new Map<Element, Node>();
  for (const [element, value] of Object.entries(fields)) {
    if (element === '.') continue;
    const inner = isObject(value) ? value : {};
    const isMember = Object.hasOwn(inner, '.') || Object.keys(inner).length === 0;
    set.set(element, { isMember, below: fromFieldsV1(inner) });
  }
  return set;
}
