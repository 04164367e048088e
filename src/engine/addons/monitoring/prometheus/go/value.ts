/** Values that Go's templates and formats tell apart, though JavaScript does not. A plain number is a float64. */
import { formatDuration } from '../../../../../base/go/duration.ts';
import { formatSeconds } from '../../../../../kube/notation/time.ts';
import { generalFloat } from './float.ts';

export class GoInt {
  readonly value: number;

  constructor(value: number) {
    this.value = value;
  }
}

/** A time in UTC, to the millisecond. */
export class GoTime {
  readonly unixMs: number;

  constructor(unixMs: number) {
    this.unixMs = unixMs;
  }

  toString(): string {
    return timeText(this.unixMs);
  }
}

export class GoDuration {
  readonly nanoseconds: number;

  constructor(nanoseconds: number) {
    this.nanoseconds = nanoseconds;
  }

  toString(): string {
    // Converting NaN or an infinity to int64 gives the smallest value on amd64.
    return formatDuration(
      Number.isFinite(this.nanoseconds) ? BigInt(Math.trunc(this.nanoseconds)) : -(2n ** 63n),
    );
  }
}

/** A struct: its fields in their order, and how Go names its type. */
export class GoStruct {
  readonly type: string;
  readonly fields: ReadonlyMap<string, GoValue>;

  constructor(type: string, fields: Readonly<Record<string, GoValue>>) {
    this.type = type;
    this.fields = new Map(Object.entries(fields));
  }
}

export interface GoMap {
  readonly [key: string]: GoValue;
}

export type GoValue =
  | string
  | number
  | boolean
  | undefined
  | GoInt
  | GoTime
  | GoDuration
  | GoStruct
  | readonly GoValue[]
  | GoMap;

/** `2026-05-01 12:00:00.25 +0000 UTC`, as Go's Time prints itself. */
export function timeText(unixMs: number): string {
  const seconds = Math.floor(unixMs / 1000);
  const part = String(unixMs - seconds * 1000)
    .padStart(3, '0')
    .replace(/0+$/, '');
  const [day, time] = formatSeconds(seconds).slice(0, -1).split('T');
  return `${day} ${time}${part === '' ? '' : `.${part}`} +0000 UTC`;
}

export function isGoMap(value: GoValue): value is GoMap {
  return (
    typeof value === 'object' && !Array.isArray(value) && Object.getPrototypeOf(value) === Object.prototype
  );
}

/** Like fmt's %v. */
export function valueText(value: GoValue): string {
  if (value === undefined) return '<nil>';
  if (typeof value === 'number') return generalFloat(value);
  if (typeof value !== 'object') return String(value);
  if (value instanceof GoInt) return String(value.value);
  if (value instanceof GoTime || value instanceof GoDuration) return value.toString();
  if (value instanceof GoStruct) return `{${[...value.fields.values()].map(valueText).join(' ')}}`;
  if (isGoMap(value))
    return `map[${Object.keys(value)
      .sort()
      .map((key) => `${key}:${valueText(value[key])}`)
      .join(' ')}]`;
  return `[${(value as readonly GoValue[]).map(valueText).join(' ')}]`;
}

/** How Go names the type of a value. */
export function typeName(value: GoValue): string {
  if (value === undefined) return '<nil>';
  if (typeof value === 'number') return 'float64';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'string') return 'string';
  if (value instanceof GoInt) return 'int';
  if (value instanceof GoTime) return '*time.Time';
  if (value instanceof GoDuration) return '*time.Duration';
  if (value instanceof GoStruct) return value.type;
  if (!isGoMap(value)) return 'template.queryResult';
  return Object.values(value).every((one) => typeof one === 'string')
    ? 'map[string]string'
    : 'map[string]interface {}';
}
