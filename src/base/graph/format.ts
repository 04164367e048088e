/**
 * The encoded form of an object graph. `bytes` lists the nodes, each after those that it refers to, and ends
 * with the root. The format is not stable: only the build that wrote it may read it.
 */
import { Hasher, hashToHex } from '../hashing/hash.ts';

export interface EncodedGraph {
  readonly bytes: Uint8Array;
  /** Every distinct string, as a JSON array. */
  readonly strings: string;
  readonly checksum: string;
}

/** A graph that has been read. A later one can be a layer on it, and then stores only what is new. */
export interface DecodedGraph {
  readonly root: unknown;
  readonly nodes: readonly unknown[];
  readonly strings: readonly string[];
}

export const NO_BASE: DecodedGraph = { root: undefined, nodes: [], strings: [] };

/** A node is its kind, a count, and that many references (or raw bytes, for `BINARY` and `NUMBER`). */
export const ARRAY = 0;
export const MAP = 1;
export const SET = 2;
export const SORTED_MAP = 3;
export const NAMED = 4;
/** A prototype and a list of keys. */
export const SHAPE = 5;
/** A shape and the values for its keys. */
export const OBJECT = 6;
/** An index into `TYPED_ARRAYS` precedes the bytes. */
export const BINARY = 7;
export const NUMBER = 8;
export const ROOT = 9;

/** A reference is `payload * TAGS + tag`. */
export const TAGS = 4;
export const NODE_TAG = 0;
export const STRING_TAG = 1;
export const INTEGER_TAG = 2;
export const LITERAL_TAG = 3;

export const LITERALS: readonly unknown[] = [undefined, null, false, true];
/** The literal after those: a hole in a sparse array. */
export const HOLE = LITERALS.length * TAGS + LITERAL_TAG;

export const TYPED_ARRAYS = [Uint8Array, Int32Array, Uint32Array, Float64Array] as const;

export function checksumOf(bytes: Uint8Array, strings: string): string {
  const hasher = new Hasher();
  for (let i = 0; i < bytes.length; i += 1) hasher.int(bytes[i] as number);
  hasher.text(strings);
  return hashToHex(hasher.value());
}

/** The value cannot be encoded, or the encoded graph cannot be read. */
export class GraphError extends Error {}
