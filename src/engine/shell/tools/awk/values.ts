/** awk's values and their conversions. */
import {
  CONVERSION,
  type Conversion,
  conversionOf,
  formatFloat,
  formatInteger,
  formatText,
} from '../../../../base/printf.ts';
import { compareText } from '../support/bytes.ts';
import { checkLength, ToolError } from '../support/invocation.ts';
import { power } from '../support/math.ts';

/** Input that looks like a number. It compares as one, but prints as it was read. */
interface NumericText {
  readonly text: string;
  readonly number: number;
}

export type Value = string | number | NumericText;

export const UNSET: Value = { text: '', number: 0 };

const NUMBER = /^\s*[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?/;

export function fromInput(text: string): Value {
  const [digits] = NUMBER.exec(text) ?? [];
  return digits?.length === text.trimEnd().length ? { text, number: Number(digits) } : text;
}

export function toNumber(value: Value): number {
  if (typeof value === 'string') return Number(NUMBER.exec(value)?.[0] ?? 0);
  return typeof value === 'number' ? value : value.number;
}

/** `format` is for numbers that are not whole. */
export function toText(value: Value, format = '%.6g'): string {
  if (typeof value !== 'number') return typeof value === 'string' ? value : value.text;
  if (Number.isInteger(value) && Math.abs(value) < 2 ** 63) return String(BigInt(value));
  return sprintf(format, [value]);
}

export const isTrue = (value: Value): boolean =>
  typeof value === 'string' ? value !== '' : toNumber(value) !== 0;

export function compare(operator: string, left: Value, right: Value, format: string): boolean {
  const isNumeric = typeof left !== 'string' && typeof right !== 'string';
  const [a, b] = isNumeric
    ? [toNumber(left), toNumber(right)]
    : [compareText(toText(left, format), toText(right, format)), 0];
  if (operator === '!=') return a !== b;
  return a === b ? operator.includes('=') : operator.includes(a < b ? '<' : '>');
}

export function calculate(operator: string, a: number, b: number): number {
  if (operator === '+') return a + b;
  if (operator === '-') return a - b;
  if (operator === '*') return a * b;
  if (operator === '^') return power(a, b);
  if (b === 0) throw new ToolError('division by zero');
  return operator === '/' ? a / b : a % b;
}

function convert(conversion: Conversion, value: Value): string {
  const { letter } = conversion;
  if (letter === 's') return formatText(conversion, toText(value));
  const number = toNumber(value);
  if (letter === 'c')
    return formatText(
      conversion,
      typeof value === 'string' ? (Array.from(value.slice(0, 2))[0] ?? '') : String.fromCharCode(number),
    );
  if (/[diouxX]/.test(letter) && Number.isFinite(number))
    return formatInteger(conversion, BigInt(Math.trunc(number)));
  if (/[diouxXeEfFgG]/.test(letter)) return formatFloat(conversion, number);
  throw new ToolError(`improper conversion %${letter} in a format`);
}

export function sprintf(format: string, values: readonly Value[]): string {
  let [used, length] = [0, 0];
  const next = () => values[used++] ?? UNSET;
  return format.replace(CONVERSION, (...match: (string | undefined)[]) => {
    const conversion = conversionOf(match, () => toNumber(next()));
    checkLength(length + conversion.width + (conversion.precision ?? 0));
    const text = conversion.letter === '%' ? '%' : convert(conversion, next());
    checkLength((length += text.length));
    return text;
  });
}
