import { parseQuantity, quantityText } from '../../../kube/notation/quantity.ts';
import { formatSeconds, microTimeText } from '../../../kube/notation/time.ts';
import { type Field, fieldsOf, messageOf } from './table.ts';
import { readPacked, readWire, type WireFields, type WireValue } from './wire.ts';

/** What every body begins with: `k8s` and a zero byte. */
const PREFIX = [0x6b, 0x38, 0x73, 0x00];
const NOTHING = new Uint8Array(0);
const NUMBERS = 'bil';
/** Types whose zero value `omitempty` leaves out. It never leaves out a struct, and a Quantity or a Time is one. */
const CAN_BE_EMPTY = 'sbilny';

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });

function bytesOf(value: WireValue | undefined): Uint8Array {
  if (typeof value === 'bigint')
    throw new Error('The protobuf body holds a number where text or a message belongs.');
  return value ?? NOTHING;
}

function numberOf(value: WireValue | undefined, bits: 32 | 64): number {
  if (value instanceof Uint8Array) throw new Error('The protobuf body holds bytes where a number belongs.');
  return Number(BigInt.asIntN(bits, value ?? 0n));
}

const textOf = (value: WireValue | undefined) => utf8.decode(bytesOf(value));
const last = (wire: WireFields, number: number) => wire.get(number)?.at(-1);

function intOrString(wire: WireFields): number | string {
  return numberOf(last(wire, 1), 64) === 0 ? numberOf(last(wire, 2), 32) : textOf(last(wire, 3));
}

function microTime(wire: WireFields): string {
  return microTimeText(Math.trunc(numberOf(last(wire, 2), 32) / 1000), numberOf(last(wire, 1), 64));
}

function anyJson(wire: WireFields): unknown {
  const text = textOf(last(wire, 1));
  if (text === '') return null;
  try {
    return JSON.parse(text);
  } catch {
    throw new Error('The protobuf body holds a text that should be JSON and is not.');
  }
}

/** One value as JSON; without a value, the zero of its type. */
function readValue(type: string, value: WireValue | undefined): unknown {
  if (type === 's') return textOf(value);
  if (type === 'b') return numberOf(value, 64) !== 0;
  if (type === 'i') return numberOf(value, 32);
  if (type === 'l') return numberOf(value, 64);
  const bytes = bytesOf(value);
  if (type === 'y') return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('base64');
  if (type === 'n') return new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getFloat64(0, true);
  const wire = readWire(bytes);
  if (type === 'q') return bytes.length === 0 ? '0' : quantityText(parseQuantity(textOf(last(wire, 1))));
  if (type === 'x') return intOrString(wire);
  if (type === 't') return bytes.length === 0 ? null : formatSeconds(numberOf(last(wire, 1), 64));
  if (type === 'u') return bytes.length === 0 ? null : microTime(wire);
  if (type === 'o') return anyJson(wire);
  return readMessage(type, wire);
}

function readList(type: string, values: readonly WireValue[]): unknown[] {
  const single = NUMBERS.includes(type)
    ? values.flatMap((value) => (typeof value === 'bigint' ? value : readPacked(value)))
    : values;
  return single.map((value) => readValue(type, value));
}

function readMap(type: string, values: readonly WireValue[]): Record<string, unknown> {
  return Object.fromEntries(
    values.map((value) => {
      const entry = readWire(bytesOf(value));
      return [textOf(last(entry, 1)), readValue(type, last(entry, 2))];
    }),
  );
}

/** The value of a field; null where Go holds nil. */
function readField(field: Field, values: readonly WireValue[] | undefined): unknown {
  const { type, shape } = field;
  if (values === undefined)
    return shape !== 'one' || field.isPointer || type === 'y' ? null : readValue(type, undefined);
  if (shape === 'list') return readList(type, values);
  return shape === 'map' ? readMap(type, values) : readValue(type, values.at(-1));
}

function isLeftOut(field: Field, value: unknown, isSent: boolean): boolean {
  if (field.omitsZero && value === null) return true;
  if (!field.omitsEmpty) return false;
  if (field.isPointer || field.shape !== 'one') return !isSent;
  return (
    CAN_BE_EMPTY.includes(field.type) && (value === null || value === '' || value === 0 || value === false)
  );
}

/** A struct that takes one of several forms, such as `true` or a whole schema: the first form that holds something. */
function readChoice(fields: readonly Field[], wire: WireFields): unknown {
  let value: unknown = null;
  for (const field of fields) {
    value = readField(field, wire.get(field.number));
    if (value !== null && value !== false) return value;
  }
  return fields.at(-1)?.shape === 'list' ? [] : value;
}

function readMessage(message: string, wire: WireFields): unknown {
  const fields = fieldsOf(message);
  if (fields[0]?.name === '|') return readChoice(fields, wire);
  const out: Record<string, unknown> = {};
  for (const field of fields) {
    const values = wire.get(field.number);
    const value = readField(field, values);
    if (field.name === '.') Object.assign(out, value);
    else if (!isLeftOut(field, value, values !== undefined)) out[field.name] = value;
  }
  return out;
}

/**
 * The object that an `application/vnd.kubernetes.protobuf` body means, as Go's encoding/json shows the decoded struct: nil lists that have no
 * `omitempty` are null, and structs are there even when empty. Throws an Error whose message is a sentence for the sender.
 * Models apimachinery runtime/serializer/protobuf; as there, what the envelope says of content type and encoding does not count.
 */
export function readProtobuf(bytes: Uint8Array): unknown {
  if (PREFIX.some((byte, i) => bytes[i] !== byte))
    throw new Error('This is no protobuf body of Kubernetes: it does not begin with "k8s" and a zero byte.');
  const envelope = readWire(bytes.subarray(PREFIX.length));
  const typeMeta = readWire(bytesOf(last(envelope, 1)));
  const apiVersion = textOf(last(typeMeta, 1));
  const kind = textOf(last(typeMeta, 2));
  if (apiVersion === '' || kind === '')
    throw new Error('The protobuf body does not say its apiVersion and kind.');
  const message = messageOf(apiVersion, kind);
  if (message === undefined)
    throw new Error(`${kind} of ${apiVersion} cannot be read from protobuf: send JSON.`);
  return { kind, apiVersion, ...(readMessage(message, readWire(bytesOf(last(envelope, 2)))) as object) };
}
