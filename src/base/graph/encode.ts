import { SortedMap } from '../collections/sorted-map.ts';
import * as format from './format.ts';
import { nameOfValue } from './named-values.ts';

const { TAGS, GraphError } = format;
const INTEGER_MAX = 2 ** 50;

/** A trie of prototypes and keys. */
interface Shape {
  reference: number | undefined;
  readonly next: Map<unknown, Shape>;
}

const newShape = (): Shape => ({ reference: undefined, next: new Map() });

function shapeAfter(shape: Shape, key: unknown): Shape {
  let next = shape.next.get(key);
  if (next === undefined) shape.next.set(key, (next = newShape()));
  return next;
}

class Encoder {
  private bytes = new Uint8Array(1 << 16);
  private length = 0;
  private nodes = 0;
  private readonly nodesMax: number;
  private readonly strings = new Map<string, number>();
  private readonly references = new Map<object | symbol, number>();
  private readonly shapes = newShape();
  private readonly base: format.DecodedGraph;

  constructor(nodesMax: number, base: format.DecodedGraph) {
    this.nodesMax = nodesMax;
    this.base = base;
    this.nodes = base.nodes.length;
    for (const text of base.strings) this.string(text);
    for (const [i, node] of base.nodes.entries())
      if (typeof node === 'object' && node !== null) this.references.set(node, i * TAGS + format.NODE_TAG);
  }

  encode(root: unknown): format.EncodedGraph {
    this.node(format.ROOT, [this.reference(root)]);
    const bytes = this.bytes.slice(0, this.length);
    const strings = JSON.stringify([...this.strings.keys()].slice(this.base.strings.length));
    return { bytes, strings, checksum: format.checksumOf(bytes, strings) };
  }

  private readonly reference = (value: unknown): number => {
    if (typeof value === 'string') return this.string(value);
    if (typeof value === 'number') return this.number(value);
    if (value === undefined || value === null || typeof value === 'boolean')
      return format.LITERALS.indexOf(value) * TAGS + format.LITERAL_TAG;
    if (typeof value === 'bigint') throw new GraphError('cannot encode a bigint');
    let reference = this.references.get(value);
    if (reference === undefined) this.references.set(value, (reference = this.compound(value)));
    return reference;
  };

  private string(value: string): number {
    let index = this.strings.get(value);
    if (index === undefined) this.strings.set(value, (index = this.strings.size));
    return index * TAGS + format.STRING_TAG;
  }

  private number(value: number): number {
    if (Number.isInteger(value) && value < INTEGER_MAX && (value > 0 || Object.is(value, 0)))
      return value * TAGS + format.INTEGER_TAG;
    return this.binary([format.NUMBER], Float64Array.of(value));
  }

  private compound(value: object | symbol): number {
    const name = nameOfValue(value);
    if (name !== undefined) return this.node(format.NAMED, [this.string(name)]);
    if (typeof value !== 'object') throw new GraphError(`cannot encode ${String(value).slice(0, 80)}`);
    const prototype = Object.getPrototypeOf(value) as object | null;
    if (prototype === Array.prototype) return this.array(value as unknown[]);
    if (prototype === SortedMap.prototype)
      return this.entries(format.SORTED_MAP, value as SortedMap<unknown>);
    if (prototype === Map.prototype) return this.entries(format.MAP, value as Map<unknown, unknown>);
    if (prototype === Set.prototype)
      return this.node(format.SET, Array.from(value as Set<unknown>, this.reference));
    if (prototype === null || nameOfValue(prototype) !== undefined) return this.object(value, prototype);
    const type = format.TYPED_ARRAYS.findIndex((known) => known.prototype === prototype);
    if (type < 0) throw new GraphError(`cannot encode an instance of ${value.constructor.name}`);
    return this.binary([format.BINARY, type], value as ArrayBufferView);
  }

  private array(items: readonly unknown[]): number {
    const references: number[] = [];
    for (let i = 0; i < items.length; i += 1)
      references.push(i in items ? this.reference(items[i]) : format.HOLE);
    return this.node(format.ARRAY, references);
  }

  private entries(kind: number, entries: Iterable<readonly [unknown, unknown]>): number {
    const references: number[] = [];
    for (const [key, value] of entries) references.push(this.reference(key), this.reference(value));
    return this.node(kind, references);
  }

  private object(value: object, prototype: object | null): number {
    const keys: PropertyKey[] = Object.keys(value);
    keys.push(...Object.getOwnPropertySymbols(value));
    let shape = shapeAfter(this.shapes, prototype);
    for (const key of keys) shape = shapeAfter(shape, key);
    shape.reference ??= this.node(format.SHAPE, [prototype, ...keys].map(this.reference));
    const references = [shape.reference];
    for (const key of keys) references.push(this.reference((value as Record<PropertyKey, unknown>)[key]));
    return this.node(format.OBJECT, references);
  }

  private node(kind: number, references: readonly number[]): number {
    this.reserve(8 * (references.length + 2));
    this.varint(kind);
    this.varint(references.length);
    for (const reference of references) this.varint(reference);
    return this.nextNode();
  }

  private binary(head: readonly number[], { buffer, byteOffset, byteLength }: ArrayBufferView): number {
    this.reserve(byteLength + 24);
    for (const value of head) this.varint(value);
    this.varint(byteLength);
    this.bytes.set(new Uint8Array(buffer, byteOffset, byteLength), this.length);
    this.length += byteLength;
    return this.nextNode();
  }

  private nextNode(): number {
    if (this.nodes >= this.nodesMax) throw new GraphError(`more than ${this.nodesMax} objects`);
    this.nodes += 1;
    return (this.nodes - 1) * TAGS + format.NODE_TAG;
  }

  private varint(value: number): void {
    let rest = value;
    for (; rest >= 128; rest = Math.floor(rest / 128)) this.bytes[this.length++] = (rest % 128) + 128;
    this.bytes[this.length++] = rest;
  }

  private reserve(count: number): void {
    if (this.length + count <= this.bytes.length) return;
    const bytes = new Uint8Array(2 * (this.length + count));
    bytes.set(this.bytes);
    this.bytes = bytes;
  }
}

/**
 * Encodes plain data, Maps, Sets, SortedMaps, typed arrays and `named` values. An object that is reachable
 * along several paths is stored once, and is one object again after decoding. Throws GraphError for anything
 * else, for a cycle, and for more than `nodesMax` objects. The nodes of `base` are only referred to, so they must be unchanged.
 */
export function encodeGraph(
  root: unknown,
  nodesMax = Number.POSITIVE_INFINITY,
  base = format.NO_BASE,
): format.EncodedGraph {
  try {
    return new Encoder(nodesMax, base).encode(root);
  } catch (error) {
    if (error instanceof GraphError) throw error;
    // A cycle overflows the stack, and each browser has its own error for that.
    throw new GraphError(`cannot encode a graph that is cyclic or too large: ${String(error)}`);
  }
}
