/** Numbers as Go's strconv reads and writes them. */
import { quote } from './quote.ts';

const DECIMAL = /^[+-]?(?:\d+(?:_\d+)*(?:\.(?:\d+(?:_\d+)*)?)?|\.\d+(?:_\d+)*)(?:[eE][+-]?\d+(?:_\d+)*)?$/;
const HEXADECIMAL = /^([+-]?)0[xX]_?([0-9a-fA-F_]*)(?:\.([0-9a-fA-F_]*))?[pP]([+-]?\d+)$/;
const SPECIAL = /^([+-]?)(inf|infinity|nan)$/i;

/** `mantissa` times a power of two. */
function scaled(mantissa: number, exponent: number): number {
  let value = mantissa;
  for (let left = exponent; left > 0 && Number.isFinite(value); left -= 1) value *= 2;
  for (let left = exponent; left < 0 && value !== 0; left += 1) value /= 2;
  return value;
}

function fromHexadecimal(match: RegExpExecArray): number | undefined {
  const whole = (match[2] as string).replaceAll('_', '');
  const part = (match[3] ?? '').replaceAll('_', '');
  if (whole === '' && part === '') return undefined;
  const value = scaled(Number.parseInt(whole + part, 16), Number(match[4]) - 4 * part.length);
  return match[1] === '-' ? -value : value;
}

function parsed(text: string): number | undefined {
  const special = SPECIAL.exec(text);
  if (special !== null) {
    const isNaN = (special[2] as string).toLowerCase() === 'nan';
    if (isNaN) return special[1] === '' ? Number.NaN : undefined;
    return special[1] === '-' ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  }
  if (DECIMAL.test(text)) return Number(text.replaceAll('_', ''));
  const hexadecimal = HEXADECIMAL.exec(text);
  return hexadecimal === null ? undefined : fromHexadecimal(hexadecimal);
}

/** Like strconv.ParseFloat: the value, or its error. A value that is too large is an error, too. */
export function parseFloat64(text: string): number | { readonly error: string } {
  const value = parsed(text);
  if (value === undefined) return { error: `strconv.ParseFloat: parsing ${quote(text)}: invalid syntax` };
  if (!Number.isFinite(value) && /^[+-]?[\d.]/.test(text))
    return { error: `strconv.ParseFloat: parsing ${quote(text)}: value out of range` };
  return value;
}

const SPECIAL_NAMES = new Map([
  [Number.POSITIVE_INFINITY, '+Inf'],
  [Number.NEGATIVE_INFINITY, '-Inf'],
]);

function specialName(value: number): string | undefined {
  return Number.isNaN(value) ? 'NaN' : SPECIAL_NAMES.get(value);
}

/** Shortest digits that read back as the value, and where the point stands behind the first of them. */
function digitsOf(value: number): {
  readonly sign: string;
  readonly digits: string;
  readonly exponent: number;
} {
  const [mantissa = '0', exponent = '0'] = Math.abs(value).toExponential().split('e');
  return {
    sign: value < 0 || Object.is(value, -0) ? '-' : '',
    digits: mantissa.replace('.', ''),
    exponent: Number(exponent),
  };
}

/** `1.5e-07`: Go writes two digits of an exponent at least. */
function scientific(sign: string, digits: string, exponent: number): string {
  const part = digits.length > 1 ? `.${digits.slice(1)}` : '';
  const size = String(Math.abs(exponent)).padStart(2, '0');
  return `${sign}${digits[0]}${part}e${exponent < 0 ? '-' : '+'}${size}`;
}

function plain(sign: string, digits: string, exponent: number): string {
  if (exponent < 0) return `${sign}0.${'0'.repeat(-exponent - 1)}${digits}`;
  const whole = digits.slice(0, exponent + 1).padEnd(exponent + 1, '0');
  const part = digits.slice(exponent + 1);
  return part === '' ? `${sign}${whole}` : `${sign}${whole}.${part}`;
}

/** Like FormatFloat(value, 'f', -1, 64): never an exponent. */
export function plainFloat(value: number): string {
  const special = specialName(value);
  if (special !== undefined) return special;
  if (Number.isSafeInteger(value) && value !== 0) return String(value);
  const { sign, digits, exponent } = digitsOf(value);
  return plain(sign, digits, exponent);
}

/** All digits that the value has in binary, at most: more do not count here. */
const EXACT_DIGITS = 100;

/** The first `count` digits, rounded as Go does: a five with nothing behind it goes to the even neighbour. */
function roundedDigits(value: number, count: number): { readonly digits: string; readonly exponent: number } {
  const split = (text: string) => {
    const [mantissa = '0', exponent = '0'] = text.split('e');
    return { digits: mantissa.replace('.', ''), exponent: Number(exponent) };
  };
  const exact = split(Math.abs(value).toExponential(EXACT_DIGITS));
  const isTie = /^50*$/.test(exact.digits.slice(count)) && Number(exact.digits[count - 1]) % 2 === 0;
  return isTie
    ? { digits: exact.digits.slice(0, count), exponent: exact.exponent }
    : split(Math.abs(value).toExponential(count - 1));
}

/** Like FormatFloat(value, 'f', precision, 64). */
export function fixedFloat(value: number, precision: number): string {
  const special = specialName(value);
  if (special !== undefined) return special;
  const sign = value < 0 || Object.is(value, -0) ? '-' : '';
  const { exponent } = digitsOf(value);
  const count = exponent + 1 + precision;
  if (value === 0 || count < 1 || count > EXACT_DIGITS)
    return `${sign}${Math.abs(value) < 1e21 ? Math.abs(value).toFixed(precision) : `${plainFloat(Math.abs(value))}.${'0'.repeat(precision)}`}`;
  const rounded = roundedDigits(value, count);
  const text = plain('', rounded.digits, rounded.exponent);
  const [whole = '0', part = ''] = text.split('.');
  return `${sign}${whole}${precision > 0 ? `.${part.padEnd(precision, '0').slice(0, precision)}` : ''}`;
}

/** Whole digits from which the shortest form has an exponent. */
const SHORTEST_PLAIN = 6;

/** Like fmt's %v and %g: `1e+06`, `0.25`, `1.5e-07`. */
export function generalFloat(value: number): string {
  const special = specialName(value);
  if (special !== undefined) return special;
  const { sign, digits, exponent } = digitsOf(value);
  return exponent < -4 || exponent >= SHORTEST_PLAIN
    ? scientific(sign, digits, exponent)
    : plain(sign, digits, exponent);
}

/** Like fmt's %.{precision}g: so many digits that count, without zeros at the end. */
export function roundedFloat(value: number, precision: number): string {
  const special = specialName(value);
  if (special !== undefined) return special;
  const rounded = roundedDigits(value, precision);
  const digits = rounded.digits.replace(/(?<=.)0+$/, '');
  const { exponent } = rounded;
  const sign = value < 0 || Object.is(value, -0) ? '-' : '';
  return exponent < -4 || exponent >= precision
    ? scientific(sign, digits, exponent)
    : plain(sign, digits, exponent);
}

/** A value as the HTTP API writes it: an exponent only for what is very small or very large. */
export function apiFloat(value: number): string {
  const special = specialName(value);
  if (special !== undefined) return special;
  const size = Math.abs(value);
  if (size === 0 || (size >= 1e-6 && size < 1e21)) return plainFloat(value);
  const { sign, digits, exponent } = digitsOf(value);
  return scientific(sign, digits, exponent);
}

/** A float as OpenMetrics writes it in `le` and `quantile`: never without a point or an exponent. */
export function openMetricsFloat(value: number): string {
  if (value === 0) return '0.0';
  const text = generalFloat(value);
  return /[.eIN]/.test(text) ? text : `${text}.0`;
}

/** A time in milliseconds as the HTTP API writes it: seconds, with three digits behind the point or none. */
export function apiTime(milliseconds: number): string {
  const size = Math.abs(milliseconds);
  const part = size % 1000;
  const sign = milliseconds < 0 ? '-' : '';
  return `${sign}${Math.floor(size / 1000)}${part === 0 ? '' : `.${String(part).padStart(3, '0')}`}`;
}
