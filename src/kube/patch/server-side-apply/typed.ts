/** Values walked beside their types: which fields they have, how two of them differ and merge, and what is left without some fields. Models typed of sigs.k8s.io/structured-merge-diff. `undefined` stands for what is not there; null is there. */
import { ownValue } from '../../../base/lookup.ts';
import { goSyntax, goText } from '../../json/go-json.ts';
import { isObject, jsonEqual, type JsonObject } from '../../json/value.ts';
import {
  type Element,
  fieldElement,
  type FieldSet,
  FieldSetBuilder,
  keyElement,
  NO_FIELDS,
  type Path,
  pathText,
  valueElement,
} from './field-set.ts';
import { ANY, type Shape } from './shape.ts';

type ListShape = Extract<Shape, { is: 'list' }>;
type MapShape = Extract<Shape, { is: 'map' }>;

const ANY_MAP: MapShape = { is: 'map', isAtomic: false, names: () => false, fieldOf: () => ANY };
const ANY_LIST: ListShape = {
  is: 'list',
  mode: 'atomic',
  keys: [],
  defaultOf: () => undefined,
  of: () => ANY,
};
const ANY_SCALAR: Shape = { is: 'scalar', type: 'any' };

/** What is not known is what it looks like. */
function resolved(shape: Shape, value: unknown): Exclude<Shape, { is: 'any' }> {
  if (shape.is !== 'any') return shape;
  if (Array.isArray(value)) return ANY_LIST;
  return value === undefined || value === null || isObject(value)
    ? ANY_MAP
    : (ANY_SCALAR as Extract<Shape, { is: 'scalar' }>);
}

const listIn = (value: unknown): readonly unknown[] | undefined =>
  Array.isArray(value) ? (value as readonly unknown[]) : undefined;
const mapIn = (value: unknown): JsonObject | undefined => (isObject(value) ? value : undefined);

export interface Problem {
  readonly path: string;
  readonly message: string;
}

/** By what an element of a list is found, or why it cannot be. */
function elementOf(shape: ListShape, item: unknown): Element | Problem {
  const wrong = (message: string): Problem => ({ path: '', message });
  if (shape.mode === 'set') {
    if (isObject(item)) return wrong("associative list without keys has an element that's a map type");
    if (Array.isArray(item)) return wrong('not supported: associative list with lists as elements');
    return item === null
      ? wrong("associative list without keys has an element that's an explicit null")
      : valueElement(item);
  }
  if (item === null) return wrong('associative list with keys may not have a null element');
  if (!isObject(item)) return wrong('associative list with keys may not have non-map elements');
  const found: Record<string, unknown> = {};
  for (const key of shape.keys) {
    const value = item[key] ?? shape.defaultOf(key);
    if (value !== undefined) found[key] = value;
  }
  if (Object.keys(found).length > 0) return keyElement(found);
  const names = shape.keys.map((key) => JSON.stringify(key)).join(' ');
  return wrong(
    `associative list with keys has an element that omits all key fields [${names}] (and doesn't have default values for any key fields)`,
  );
}

const elementIn = (shape: ListShape, item: unknown): Element => {
  const element = elementOf(shape, item);
  return typeof element === 'string' ? element : '';
};

/** A value as Go prints the struct that holds it. */
const struct = (value: unknown) => `&{${goText(value)}}`;

function goType(value: unknown): string {
  if (Array.isArray(value)) return '[]interface {}';
  return isObject(value) ? 'map[string]interface {}' : typeof value === 'boolean' ? 'bool' : typeof value;
}

function scalarProblem(type: string, value: unknown): string | undefined {
  const is = typeof value;
  if (type === 'any') return is === 'object' ? `expected any scalar, got ${struct(value)}` : undefined;
  if (type === is) return undefined;
  if (type === 'number') return `expected numeric (int or float), got ${goType(value)}`;
  return type === 'string'
    ? `expected string, got &value.valueUnstructured{Value:${goSyntax(value)}}`
    : `expected boolean, got ${struct(value)}`;
}

const below = (element: Element, problems: readonly Problem[]): readonly Problem[] =>
  problems.map(({ path, message }) => ({ path: pathText([element]) + path, message }));

function listProblems(shape: ListShape, list: readonly unknown[]): readonly Problem[] {
  const seen = new Set<Element>();
  const problems: Problem[] = [];
  for (const [i, item] of list.entries()) {
    const element = shape.mode === 'atomic' ? `i:${i}` : elementOf(shape, item);
    if (typeof element !== 'string')
      return [...problems, { path: '', message: `element ${i}: ${element.message}` }];
    if (seen.has(element))
      problems.push({ path: '', message: `duplicate entries for key ${pathText([element])}` });
    seen.add(element);
    problems.push(...below(element, typeErrorsOf(item, shape.of())));
  }
  return problems;
}

function mapProblems(shape: MapShape, map: JsonObject): readonly Problem[] {
  const problems: Problem[] = [];
  for (const [name, value] of Object.entries(map)) {
    const field = shape.fieldOf(name);
    if (field === undefined)
      return [...problems, { path: `.${name}`, message: 'field not declared in schema' }];
    problems.push(...below(fieldElement(name), typeErrorsOf(value, field)));
  }
  return problems;
}

/** Why a value is not of its type. */
export function typeErrorsOf(value: unknown, shape: Shape): readonly Problem[] {
  if (value === undefined || value === null) return [];
  const now = resolved(shape, value);
  if (now.is === 'scalar') {
    const message = scalarProblem(now.type, value);
    return message === undefined ? [] : [{ path: '', message }];
  }
  const wrong = [{ path: '', message: `expected ${now.is}, got ${struct(value)}` }];
  if (now.is === 'list') return Array.isArray(value) ? listProblems(now, value) : wrong;
  return isObject(value) ? mapProblems(now, value) : wrong;
}

function addFields(value: unknown, shape: Shape, path: Path, into: FieldSetBuilder): void {
  const now = resolved(shape, value);
  if (now.is === 'scalar') return into.insert(path);
  if (now.is === 'list') {
    if (now.mode === 'atomic') return into.insert(path);
    for (const item of listIn(value) ?? []) {
      const inner = [...path, elementIn(now, item)];
      addFields(item, now.of(), inner, into);
      into.insert(inner);
    }
    return;
  }
  if (now.isAtomic) return into.insert(path);
  for (const [name, item] of Object.entries(mapIn(value) ?? {})) {
    const inner = [...path, fieldElement(name)];
    addFields(item, now.fieldOf(name) ?? ANY, inner, into);
    const isEmpty = item === null || (isObject(item) && Object.keys(item).length === 0);
    if (isEmpty || !now.names(name)) into.insert(inner);
  }
}

/** All fields that a value has. */
export function fieldSetOf(value: unknown, shape: Shape): FieldSet {
  const into = new FieldSetBuilder();
  addFields(value, shape, [], into);
  return into.build();
}

const isBare = (value: unknown) =>
  value === undefined || value === null || (typeof value === 'object' && Object.keys(value).length === 0);

/** Whether two values are compared and merged as wholes. */
function isLeaf(shape: Exclude<Shape, { is: 'any' }>, a: unknown, b: unknown): boolean {
  if (shape.is === 'scalar') return true;
  return (shape.is === 'list' ? shape.mode === 'atomic' : shape.isAtomic) || (isBare(a) && isBare(b));
}

/** What stands in `a`, with what `b` says; undefined when nothing is left. */
export function merge(a: unknown, b: unknown, shape: Shape): unknown {
  const now = resolved(shape, b ?? a);
  if (isLeaf(now, a, b)) return b === undefined ? a : b;
  if (now.is === 'list') return mergeLists(listIn(a) ?? [], listIn(b) ?? [], now);
  const [mine, other] = [mapIn(a) ?? {}, mapIn(b) ?? {}];
  const entries = [...new Set([...Object.keys(mine), ...Object.keys(other)])].flatMap((name) => {
    const value = merge(ownValue(mine, name), ownValue(other, name), (now as MapShape).fieldOf(name) ?? ANY);
    return value === undefined ? [] : [[name, value] as const];
  });
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

/** Elements by what finds them; of those that stand there twice nothing is known. */
function indexed(list: readonly unknown[], shape: ListShape) {
  const elements = list.map((item) => elementIn(shape, item));
  const items = new Map<Element, unknown>();
  elements.forEach((element, i) => items.set(element, items.has(element) ? null : list[i]));
  return { elements, items };
}

/** Elements of `b` in their order; those that only `a` has stand in front of what follows them there. */
function mergeLists(a: readonly unknown[], b: readonly unknown[], shape: ListShape): unknown {
  const [mine, other] = [indexed(a, shape), indexed(b, shape)];
  const out: unknown[] = [];
  const add = (left: unknown, right: unknown) => {
    const value = merge(left, right, shape.of());
    if (value !== undefined) out.push(value);
  };
  let at = 0;
  const passTo = (stop: Element | undefined) => {
    for (; at < a.length && mine.elements[at] !== stop; at += 1)
      if (!other.items.has(mine.elements[at] as Element)) add(a[at], undefined);
  };
  const stops = nextShared(other.elements, mine.items);
  other.elements.forEach((element, i) => {
    passTo(stops[i]);
    add(mine.items.get(element), other.items.get(element));
    if (mine.elements[at] === element) at += 1;
  });
  passTo(undefined);
  return out.length === 0 ? undefined : out;
}

/** For each element the first from it on that the other list has, too. */
function nextShared(elements: readonly Element[], known: ReadonlyMap<Element, unknown>) {
  const found: (Element | undefined)[] = [];
  let next: Element | undefined;
  for (let i = elements.length - 1; i >= 0; i -= 1) {
    const element = elements[i] as Element;
    if (known.has(element)) next = element;
    found[i] = next;
  }
  return found;
}

/** Elements by what finds them: several where it stands there more than once. */
function grouped(list: readonly unknown[], shape: ListShape): ReadonlyMap<Element, readonly unknown[]> {
  const groups = new Map<Element, unknown[]>();
  for (const item of list) {
    const element = elementIn(shape, item);
    const group = groups.get(element);
    if (group === undefined) groups.set(element, [item]);
    else group.push(item);
  }
  return groups;
}

export interface Comparison {
  readonly removed: FieldSet;
  readonly modified: FieldSet;
  readonly added: FieldSet;
}

class Comparer {
  readonly removed = new FieldSetBuilder();
  readonly modified = new FieldSetBuilder();
  readonly added = new FieldSetBuilder();

  compare(a: unknown, b: unknown, shape: Shape, path: Path): void {
    if (a === b) return;
    const now = resolved(shape, b ?? a);
    if (a === undefined) this.added.insert(path);
    else if (b === undefined) this.removed.insert(path);
    if (isLeaf(now, a, b)) {
      if (a !== undefined && b !== undefined && !jsonEqual(a, b)) this.modified.insert(path);
      return;
    }
    if (now.is === 'list') return this.compareLists(listIn(a) ?? [], listIn(b) ?? [], now, path);
    const [mine, other] = [mapIn(a) ?? {}, mapIn(b) ?? {}];
    for (const name of new Set([...Object.keys(mine), ...Object.keys(other)]))
      this.compare(ownValue(mine, name), ownValue(other, name), (now as MapShape).fieldOf(name) ?? ANY, [
        ...path,
        fieldElement(name),
      ]);
  }

  private compareLists(a: readonly unknown[], b: readonly unknown[], shape: ListShape, path: Path): void {
    const [mine, other] = [grouped(a, shape), grouped(b, shape)];
    for (const element of new Set([...mine.keys(), ...other.keys()])) {
      const inner = [...path, element];
      const [left = [], right = []] = [mine.get(element), other.get(element)];
      if (left.length <= 1 && right.length <= 1) this.compare(left[0], right[0], shape.of(), inner);
      else if (left.length > 1 && right.length > 1) {
        if (!jsonEqual(left, right)) this.modified.insert(inner);
      } else if (left.length > 1) {
        if (right.length > 0) this.compare(undefined, right[0], shape.of(), inner);
        this.removed.insert(inner);
      } else {
        if (left.length > 0) this.compare(left[0], undefined, shape.of(), inner);
        this.added.insert(inner);
      }
    }
  }
}

/** What of `a` is gone in `b`, has changed, and is new. */
export function compare(a: unknown, b: unknown, shape: Shape): Comparison {
  const comparer = new Comparer();
  comparer.compare(a, b, shape, []);
  const { removed, modified, added } = comparer;
  return { removed: removed.build(), modified: modified.build(), added: added.build() };
}

/** A value without some fields; a container that was not empty before stays, empty. */
export function without(value: unknown, gone: FieldSet, shape: Shape): unknown {
  const now = resolved(shape, value);
  if (now.is === 'scalar' || gone.size === 0) return value;
  const inner = (element: Element, item: unknown, of: Shape) => {
    const rest = gone.get(element)?.below ?? NO_FIELDS;
    return rest.size === 0 ? item : without(item, rest, of);
  };
  if (now.is === 'list') {
    const list = listIn(value);
    if (list === undefined || now.mode === 'atomic') return value;
    return list.flatMap((item) => {
      const element = elementIn(now, item);
      return gone.get(element)?.isMember ? [] : [inner(element, item, now.of())];
    });
  }
  const map = mapIn(value);
  if (map === undefined || now.isAtomic) return value;
  return Object.fromEntries(
    Object.entries(map).flatMap(([name, item]) => {
      const element = fieldElement(name);
      return gone.get(element)?.isMember ? [] : [[name, inner(element, item, now.fieldOf(name) ?? ANY)]];
    }),
  );
}

/** Fields of structs are members as soon as something below them is. */
export function withNamedFields(set: FieldSet, shape: Shape): FieldSet {
  return new Map(
    [...set].map(([element, { isMember, below: rest }]) => {
      const name = element.startsWith('f:') ? element.slice(2) : undefined;
      const isNamed = name !== undefined && shape.is === 'map' && rest.size > 0 && shape.names(name);
      const of =
        name === undefined
          ? shape.is === 'list'
            ? shape.of()
            : ANY
          : shape.is === 'map'
            ? (shape.fieldOf(name) ?? ANY)
            : ANY;
      return [element, { isMember: isMember || isNamed, below: withNamedFields(rest, of) }];
    }),
  );
}
