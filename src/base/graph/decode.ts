import { SortedMap } from '../collections/sorted-map.ts';
import * as format from './format.ts';
import { valueOfName } from './named-values.ts';

const { TAGS, GraphError } = format;

type Fields = Record<PropertyKey, unknown>;

interface Shape {
  readonly prototype: object | null;
  readonly keys: readonly PropertyKey[];
  /** Copying it is faster than adding the keys one by one, and makes `__proto__` an ordinary key. */
  readonly template: Fields;
}

function pairsOf<K>(items: readonly unknown[]): [K, unknown][] {
  return Array.from({ length: items.length / 2 }, (_, i) => [items[2 * i] as K, items[2 * i + 1]]);
}

function shapeOf([prototype, ...keys]: readonly unknown[]): Shape {
  const template = Object.fromEntries(keys.map((key) => [key as PropertyKey, null]));
  return { prototype: prototype as object | null, keys: keys as PropertyKey[], template };
}

function namedValue(name: string): unknown {
  const value = valueOfName(name);
  if (value === undefined) throw new GraphError(`no value is named "${name}"`);
  return value;
}

class Decoder {
  private readonly bytes: Uint8Array;
  readonly strings: readonly string[];
  readonly nodes: unknown[];
  private at = 0;

  constructor({ bytes, strings }: format.EncodedGraph, base: format.DecodedGraph) {
    this.bytes = bytes;
    this.strings = base.strings.concat(JSON.parse(strings) as string[]);
    this.nodes = base.nodes.slice();
  }

  decode(): unknown {
    for (let kind = this.varint(); kind !== format.ROOT; kind = this.varint())
      this.nodes.push(this.node(kind));
    return this.list()[0];
  }

  private node(kind: number): unknown {
    switch (kind) {
      case format.OBJECT:
        return this.object();
      case format.ARRAY:
        return this.list();
      case format.MAP:
        return new Map(pairsOf(this.list()));
      case format.SET:
        return new Set(this.list());
      case format.SORTED_MAP:
        return SortedMap.from(pairsOf<string>(this.list()));
      case format.NAMED:
        return namedValue(this.list()[0] as string);
      case format.SHAPE:
        return shapeOf(this.list());
      case format.BINARY: {
        const TypedArray = format.TYPED_ARRAYS[this.varint()] as new (buffer: ArrayBuffer) => object;
        return new TypedArray(this.buffer());
      }
      case format.NUMBER:
        return new Float64Array(this.buffer())[0];
      default:
        throw new GraphError(`unknown kind of node: ${kind}`);
    }
  }

  private object(): object {
    this.varint();
    const { prototype, keys, template } = this.value(this.varint()) as Shape;
    const object = { ...template };
    for (const key of keys) object[key] = this.value(this.varint());
    return prototype === Object.prototype ? object : (Object.setPrototypeOf(object, prototype) as object);
  }

  private list(): unknown[] {
    const items: unknown[] = [];
    for (let left = this.varint(); left > 0; left -= 1) {
      const reference = this.varint();
      if (reference === format.HOLE) items.length += 1;
      else items.push(this.value(reference));
    }
    // An array that grew by `push` has spare capacity, and a copy has none.
    return items.slice();
  }

  private value(reference: number): unknown {
    const payload = Math.floor(reference / TAGS);
    switch (reference - payload * TAGS) {
      case format.NODE_TAG:
        return this.nodes[payload];
      case format.STRING_TAG:
        return this.strings[payload];
      case format.INTEGER_TAG:
        return payload;
      default:
        return format.LITERALS[payload];
    }
  }

  private buffer(): ArrayBuffer {
    const length = this.varint();
    this.at += length;
    return new Uint8Array(this.bytes.subarray(this.at - length, this.at)).buffer;
  }

  private varint(): number {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      const byte = this.bytes[this.at++];
      if (byte === undefined) throw new GraphError('the graph ends early');
      if (byte < 128) return value + byte * scale;
      value += (byte - 128) * scale;
    }
  }
}

/** The caller must know that the graph is intact, and was encoded on this base. */
export function decodeLayer(graph: format.EncodedGraph, base = format.NO_BASE): format.DecodedGraph {
  const decoder = new Decoder(graph, base);
  return { root: decoder.decode(), nodes: decoder.nodes, strings: decoder.strings };
}

/** The inverse of `encodeGraph`. Throws GraphError if the graph is damaged or uses an unknown name. */
export function decodeGraph(graph: format.EncodedGraph): unknown {
  if (format.checksumOf(graph.bytes, graph.strings) !== graph.checksum)
    throw new GraphError('the checksum does not match');
  return decodeLayer(graph).root;
}
