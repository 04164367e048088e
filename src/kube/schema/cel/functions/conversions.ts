/** From one type to another, sizes, and optional values. Models cel-go common/types ConvertToType and cel/library.go optionalLib. */
import { lookupTable } from '../../../../base/lookup.ts';
import { fromBase64Url } from '../../../../base/encoding/base64.ts';
import { ipText } from '../../../notation/ip-address.ts';
import { utf8Bytes, utf8Text } from '../../../../base/encoding/utf8.ts';
import { EvaluationProblem, has, kindOf, type Value, valuesEqual } from '../values.ts';
import type { Library } from './library.ts';
import { int64 } from './operators.ts';
import { durationOf, durationText, timestampOf, timestampText } from './times.ts';

function cannot(value: Value, type: string): never {
  throw new EvaluationProblem(`type conversion error from '${kindOf(value)}' to '${type}'`);
}

/** Bytes from a text in base64. */
export function base64Bytes(text: string): Value {
  const bytes = fromBase64Url(text.replace(/=+$/, ''));
  if (bytes === undefined)
    throw new EvaluationProblem(
      `Invalid byte formatted string ${text}: illegal base64 data at input byte ${text.search(/[^\w+/-]/)}`,
    );
  return { is: 'bytes', bytes };
}

/** A fraction as Go's %g prints it. */
function doubleText(value: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
  return String(value).replace(/e([+-])(\d)$/, 'e$10$2');
}

const TEXTS: Readonly<Record<string, (value: Value) => string>> = lookupTable({
  string: (value) => value as string,
  int: String,
  bool: String,
  double: (value) => doubleText(value as number),
  uint: (value) => String(has(value, 'uint').value),
  bytes: (value) => utf8Text(has(value, 'bytes').bytes),
  duration: (value) => durationText(has(value, 'duration').nanos),
  timestamp: (value) => timestampText(has(value, 'timestamp').nanos),
  IP: (value) => ipText(has(value, 'IP').bytes),
  CIDR: (value) => {
    const { bytes, prefixLength } = has(value, 'CIDR').range;
    return `${ipText(bytes)}/${prefixLength}`;
  },
});

/** The text of a value that has one. */
export function celStringOf(value: Value): string {
  return TEXTS[kindOf(value)]?.(value) ?? cannot(value, 'string');
}

function intOf(value: Value): bigint {
  if (typeof value === 'bigint') return value;
  if (typeof value === 'number') {
    if (Number.isFinite(value) && Math.abs(value) < 2 ** 63) return BigInt(Math.trunc(value));
    throw new EvaluationProblem('integer overflow');
  }
  if (typeof value === 'string')
    return /^[+-]?\d+$/.test(value) ? int64(BigInt(value)) : cannot(value, 'int');
  if (kindOf(value) === 'uint') return int64(has(value, 'uint').value);
  return kindOf(value) === 'timestamp'
    ? has(value, 'timestamp').nanos / 1_000_000_000n
    : cannot(value, 'int');
}

function doubleOf(value: Value): number {
  if (typeof value === 'string')
    return value.trim() === '' || Number.isNaN(Number(value)) ? cannot(value, 'double') : Number(value);
  return kindOf(value) === 'uint' ? Number(has(value, 'uint').value) : Number(value as bigint | number);
}

const TRUE = ['1', 't', 'true', 'TRUE', 'True', 'T'];
const FALSE = ['0', 'f', 'false', 'FALSE', 'False', 'F'];

function boolOf(value: Value): boolean {
  if (typeof value === 'boolean') return value;
  if (TRUE.includes(value as string)) return true;
  return FALSE.includes(value as string) ? false : cannot(value, 'bool');
}

const optional = (value: Value | undefined): Value => ({ is: 'optional', value });
const isZero = (value: Value): boolean =>
  value === null ||
  [false, '', 0, 0n].some((zero) => zero === value) ||
  (Array.isArray(value) && value.length === 0) ||
  valuesEqual(value, { is: 'map', entries: new Map() });

export const conversions: Library = {
  signatures: [
    ...['string', 'int', 'uint', 'double', 'bool', 'bytes', 'duration', 'timestamp', 'IP', 'CIDR'].map(
      (type) => `string(${type}): string`,
    ),
    ...['int', 'uint', 'double', 'string', 'timestamp'].map((type) => `int(${type}): int`),
    ...['int', 'uint', 'double', 'string'].flatMap((type) => [
      `uint(${type}): uint`,
      `double(${type}): double`,
    ]),
    'bool(bool): bool',
    'bool(string): bool',
    'bytes(string): bytes',
    'bytes(bytes): bytes',
    'duration(string): duration',
    'duration(duration): duration',
    'timestamp(string): timestamp',
    'timestamp(int): timestamp',
    'timestamp(timestamp): timestamp',
    'dyn(A): dyn',
    'type(A): type',
    ...['string', 'bytes', 'list<A>', 'map<A, B>'].flatMap((type) => [
      `size(${type}): int`,
      `${type}.size(): int`,
    ]),
    '/optional.of(A): optional<A>',
    '/optional.ofNonZeroValue(A): optional<A>',
    '/optional.none(): optional<A>',
    'optional<A>.hasValue(): bool',
    'optional<A>.value(): A',
    'optional<A>.or(optional<A>): optional<A>',
    'optional<A>.orValue(A): A',
  ],
  functions: {
    string: (value = null) => celStringOf(value),
    int: (value = null) => intOf(value),
    uint: (value = null) => ({ is: 'uint', value: intOf(value) }),
    double: (value = null) => doubleOf(value),
    bool: (value = null) => boolOf(value),
    bytes: (value = null) =>
      typeof value === 'string' ? { is: 'bytes', bytes: [...utf8Bytes(value)] } : value,
    duration: (value = null) => (typeof value === 'string' ? durationOf(value) : value),
    timestamp: (value = null) => {
      if (typeof value === 'bigint') return { is: 'timestamp', nanos: value * 1_000_000_000n };
      return typeof value === 'string' ? timestampOf(value) : value;
    },
    dyn: (value = null) => value,
    type: (value = null) => ({ is: 'type', name: kindOf(value) }),
    'size string': (value) => BigInt(Array.from(value as string).length),
    'size bytes': (value = null) => BigInt(has(value, 'bytes').bytes.length),
    'size list': (value) => BigInt((value as readonly Value[]).length),
    'size map': (value = null) => BigInt(has(value, 'map').entries.size),
    'optional.of': (value) => optional(value),
    'optional.ofNonZeroValue': (value = null) => optional(isZero(value) ? undefined : value),
    'optional.none': () => optional(undefined),
    hasValue: (value = null) => has(value, 'optional').value !== undefined,
    value: (value = null) => {
      const inner = has(value, 'optional').value;
      if (inner === undefined) throw new EvaluationProblem('optional.none() dereference');
      return inner;
    },
    or: (value = null, other = null) => (has(value, 'optional').value === undefined ? other : value),
    orValue: (value = null, other = null) => has(value, 'optional').value ?? other,
  },
};
