/** One field as it stands in the bytes: a whole number, or the bytes of all else (texts, messages, packed lists, fixed widths). */
export type WireValue = bigint | Uint8Array;

/** The fields of a message by number, each with its values in the order of the bytes. */
export type WireFields = ReadonlyMap<number, readonly WireValue[]>;

const VARINT = 0;
const FIXED64 = 1;
const BYTES = 2;
const FIXED32 = 5;
const VARINT_BYTES_MAX = 10;

const CUT = 'The protobuf body ends in the middle of a field.';

interface Varint {
  readonly value: bigint;
  /** Where the next thing begins. */
  readonly next: number;
}

function readVarint(bytes: Uint8Array, at: number): Varint {
  let value = 0n;
  for (let i = 0; i < VARINT_BYTES_MAX; i += 1) {
    const byte = bytes[at + i];
    if (byte === undefined) throw new Error(CUT);
    value |= BigInt(byte & 0x7f) << BigInt(7 * i);
    if (byte < 0x80) return { value, next: at + i + 1 };
  }
  throw new Error('The protobuf body holds a number longer than 64 bits.');
}

/** A list of numbers written as one field. */
export function readPacked(bytes: Uint8Array): bigint[] {
  const out: bigint[] = [];
  for (let at = 0; at < bytes.length;) {
    const { value, next } = readVarint(bytes, at);
    out.push(value);
    at = next;
  }
  return out;
}

/** Takes a message apart without knowing its type. Groups are refused: no message of Kubernetes has one. */
export function readWire(bytes: Uint8Array): WireFields {
  const fields = new Map<number, WireValue[]>();
  for (let at = 0; at < bytes.length;) {
    const tag = readVarint(bytes, at);
    const number = Number(tag.value >> 3n);
    const type = Number(tag.value & 7n);
    let value: WireValue;
    if (type === VARINT) {
      const read = readVarint(bytes, tag.next);
      value = read.value;
      at = read.next;
    } else {
      const span = spanOf(bytes, tag.next, type);
      value = bytes.subarray(span.from, span.to);
      at = span.to;
    }
    const values = fields.get(number);
    if (values === undefined) fields.set(number, [value]);
    else values.push(value);
  }
  return fields;
}

function spanOf(bytes: Uint8Array, at: number, type: number): { readonly from: number; readonly to: number } {
  let from = at;
  let length: number;
  if (type === FIXED64) length = 8;
  else if (type === FIXED32) length = 4;
  else if (type === BYTES) {
    const read = readVarint(bytes, at);
    from = read.next;
    length = Number(read.value);
  } else throw new Error(`The protobuf body holds a field of the unknown wire type ${type}.`);
  if (from + length > bytes.length) throw new Error(CUT);
  return { from, to: from + length };
}
