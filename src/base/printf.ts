/** The conversions of C's printf(3). The caller finds them in a format and supplies the values. */

export interface Conversion {
  /** Any of `-+ #0`. */
  readonly flags: string;
  readonly width: number;
  readonly precision: number | undefined;
  readonly letter: string;
}

/** Matches a conversion: flags, width, precision and letter. The letter is empty at the end of the format. */
export const CONVERSION = /%([-+ #0']*)(\*|\d*)(?:\.(\*|\d*))?[hlLjzt]*([^]?)/g;

/** Builds a conversion from a match of `CONVERSION`. `nextNumber` supplies the value of each `*`. */
export function conversionOf(match: readonly (string | undefined)[], nextNumber: () => number): Conversion {
  const [, flags = '', typedWidth, typedPrecision, letter = ''] = match;
  const valueOf = (typed: string | undefined) => Math.trunc(typed === '*' ? nextNumber() : Number(typed));
  const [width, precision] = [valueOf(typedWidth) || 0, valueOf(typedPrecision)];
  return {
    flags: width < 0 ? `${flags}-` : flags,
    width: Math.abs(width),
    precision: precision >= 0 ? precision : undefined,
    letter,
  };
}

/** `%s`. */
export function formatText({ flags, width, precision }: Conversion, text: string): string {
  const shown = text.slice(0, precision);
  return flags.includes('-') ? shown.padEnd(width) : shown.padStart(width);
}

function signOf(isNegative: boolean, flags: string): string {
  if (isNegative) return '-';
  return ['+', ' '].find((sign) => flags.includes(sign)) ?? '';
}

function padNumber(
  { flags, width, letter }: Conversion,
  prefix: string,
  digits: string,
  allowsZeros: boolean,
): string {
  const hasZeros = allowsZeros && flags.includes('0') && !flags.includes('-');
  const text = prefix + (hasZeros ? digits.padStart(width - prefix.length, '0') : digits);
  return formatText({ flags, width, letter, precision: undefined }, letter < 'a' ? text.toUpperCase() : text);
}

/** `%d`, `%i`, `%u`, `%o`, `%x` and `%X`. The last four wrap a negative value around at 64 bits. */
export function formatInteger(conversion: Conversion, value: bigint): string {
  const { flags, precision, letter } = conversion;
  const isSigned = 'di'.includes(letter);
  const magnitude = isSigned ? (value < 0n ? -value : value) : BigInt.asUintN(64, value);
  const radix = letter === 'o' ? 8 : 'xX'.includes(letter) ? 16 : 10;
  const digits = (magnitude === 0n ? '' : magnitude.toString(radix)).padStart(precision ?? 1, '0');
  const isMarked =
    flags.includes('#') && (radix === 8 ? !digits.startsWith('0') : radix === 16 && value !== 0n);
  const prefix = isMarked ? (radix === 8 ? '0' : '0x') : '';
  return padNumber(
    conversion,
    isSigned ? signOf(value < 0n, flags) : prefix,
    digits,
    precision === undefined,
  );
}

/** The exact digits of a finite number that is not negative, and how many of them follow the point. */
function exactDigits(value: number): readonly [digits: string, decimals: number] {
  let [scaled, decimals] = [value, 0];
  for (; !Number.isInteger(scaled); decimals += 1) scaled *= 2;
  return [String(BigInt(scaled) * 5n ** BigInt(decimals)), decimals];
}

/** Drops digits from the end. A tie goes to the even digit, where JavaScript's `toFixed` rounds up. */
function dropDigits(digits: string, count: number): string {
  if (count <= 0) return digits + '0'.repeat(-count);
  const [value, unit] = [BigInt(digits), 10n ** BigInt(count)];
  const [kept, twiceRest] = [value / unit, 2n * (value % unit)];
  return String(twiceRest > unit || (twiceRest === unit && kept % 2n === 1n) ? kept + 1n : kept);
}

function fixed(value: number, precision: number): string {
  const [exact, decimals] = exactDigits(value);
  const digits = dropDigits(exact, decimals - precision).padStart(precision + 1, '0');
  const point = digits.length - precision;
  return `${digits.slice(0, point)}.${digits.slice(point)}`;
}

function scientific(value: number, precision: number): readonly [mantissa: string, exponent: number] {
  const [exact, decimals] = exactDigits(value);
  const digits = dropDigits(exact, exact.length - precision - 1);
  const carry = digits.length - precision - 1;
  return [`${digits[0]}.${digits.slice(1, precision + 1)}`, exact.length - decimals - 1 + carry];
}

function floatDigits(value: number, style: string, precision: number, keepsPoint: boolean): string {
  const trim = (digits: string) => {
    if (keepsPoint) return digits;
    const end = style === 'g' ? digits.split('').findLastIndex((digit) => digit !== '0') + 1 : undefined;
    return digits.slice(0, end).replace(/\.$/, '');
  };
  if (style === 'f') return trim(fixed(value, precision));
  const decimals = style === 'g' ? Math.max(0, precision - 1) : precision;
  const [mantissa, exponent] = scientific(value, decimals);
  if (style === 'g' && exponent >= -4 && exponent <= decimals) return trim(fixed(value, decimals - exponent));
  return `${trim(mantissa)}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;
}

/** `%f`, `%e` and `%g`, and their upper-case forms. */
export function formatFloat(conversion: Conversion, value: number): string {
  const { flags, precision = 6, letter } = conversion;
  const sign = signOf(value < 0 || Object.is(value, -0), flags);
  if (!Number.isFinite(value)) return padNumber(conversion, sign, Number.isNaN(value) ? 'nan' : 'inf', false);
  return padNumber(
    conversion,
    sign,
    floatDigits(Math.abs(value), letter.toLowerCase(), precision, flags.includes('#')),
    true,
  );
}
