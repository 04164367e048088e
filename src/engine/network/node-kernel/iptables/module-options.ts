/** The options passed to an iptables module, and parsers for their values. Models libxtables/xtoptions.c. */
import { isAllDigits } from '../../../../base/go/digits.ts';
import { misuse } from './refusal.ts';

export interface GivenOption {
  /** Without its dashes. */
  readonly option: string;
  /** Empty for options that take none. */
  readonly value: string;
  readonly isInverted: boolean;
}

/** What a module of `-m` or `-j` knows: its options, and whether they take one value, two, which are then joined by a blank, or none. */
export type Options = Readonly<Record<string, 'value' | 'pair' | 'flag'>>;

export const UINT32_MAX = 0xffffffff;
const PORT_MAX = 65_535;

export const find = (given: readonly GivenOption[], ...names: readonly string[]): GivenOption | undefined =>
  given.find(({ option }) => names.includes(option));

/** Decimal, or hexadecimal behind `0x`. */
function parseNumber(text: string): number {
  if (/^0x[0-9a-f]{1,8}$/i.test(text)) return Number.parseInt(text, 16);
  return text !== '' && text.length <= 10 && isAllDigits(text) ? Number(text) : Number.NaN;
}

/** An integer within [from, to]. */
export function integerOf(
  module: string,
  { option, value }: GivenOption,
  from: number,
  to = UINT32_MAX,
): number {
  const number = parseNumber(value);
  return number >= from && number <= to
    ? number
    : misuse(`${module}: bad value for option "--${option}", or out of range (${from}-${to}).\n`);
}

export function portOf(text: string): number {
  const port = parseNumber(text);
  return port <= PORT_MAX ? port : misuse(`invalid port/service \`${text}' specified`);
}

/** `80`, `80:90`, `:90`, `80:`. */
export function portsOf(text: string): readonly [from: number, to: number] {
  const [first = '', last] = text.split(':');
  if (last === undefined) return [portOf(first), portOf(first)];
  const range = [first === '' ? 0 : portOf(first), last === '' ? PORT_MAX : portOf(last)] as const;
  return range[0] <= range[1] ? range : misuse(`invalid portrange (min > max)`);
}

/** `0x4000/0x4000`; without a mask every bit counts. */
export function markOf(module: string, given: GivenOption): readonly [value: number, mask: number] {
  const [value = '', mask] = given.value.split('/');
  const numbers = [parseNumber(value), mask === undefined ? UINT32_MAX : parseNumber(mask)] as const;
  return numbers.every((number) => number <= UINT32_MAX)
    ? numbers
    : misuse(`${module}: bad mark value for option "--${given.option}", or out of range.\n`);
}

export const hex = (number: number): string => `0x${(number >>> 0).toString(16)}`;

export const not = (isInverted: boolean): string => (isInverted ? '! ' : '');
