/** The conversions of C's printf, such as `%-8s`, `%03d` and `%.2f`. */

export interface Conversion {
  readonly flags: string;
  readonly width: number;
  readonly precision: number | undefined;
  readonly letter: string;
}

const pad = (text: string, { flags, width }: Conversion) =>
  flags.includes('-') ? text.padEnd(width) : text.padStart(width);

export const formatText = (text: string, conversion: Conversion): string =>
  pad(text.slice(0, conversion.precision), conversion);

const signOf = (isNegative: boolean, { flags }: Conversion) =>
  isNegative ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '';

function padNumber(prefix: string, digits: string, conversion: Conversion, mayUseZeros: boolean): string {
  const { flags, width, letter } = conversion;
  const usesZeros = mayUseZeros && flags.includes('0') && !flags.includes('-');
  const text = pad(prefix + (usesZeros ? digits.padStart(width - prefix.length, '0') : digits), conversion);
  return /[A-Z]/.test(letter) ? text.toUpperCase() : text;
}

export function formatInteger(value: bigint, conversion: Conversion): string {
  const { flags, precision, letter } = conversion;
  const isSigned = letter === 'd' || letter === 'i';
  const magnitude = isSigned && value < 0n ? -value : BigInt.asUintN(64, value);
  const radix = { o: 8, x: 16, X: 16 }[letter] ?? 10;
  const digits = (value === 0n && precision === 0 ? '' : magnitude.toString(radix)).padStart(
    precision ?? 0,
    '0',
  );
  const marker = flags.includes('#') && value !== 0n ? ({ 8: '0', 16: '0x' }[radix] ?? '') : '';
  return padNumber(
    isSigned ? signOf(value < 0n, conversion) : marker,
    digits,
    conversion,
    precision === undefined,
  );
}

const DIGITS_MAX = 100;

/** C rounds an exact tie to the even digit, and JavaScript rounds it up. */
function fixed(value: number, precision: number): string {
  if (value >= 1e21) return `${BigInt(value)}${precision > 0 ? '.' : ''}${'0'.repeat(precision)}`;
  const exact = value.toFixed(DIGITS_MAX);
  const end = exact.indexOf('.') + 1 + precision;
  const truncated = exact.slice(0, precision === 0 ? end - 1 : end);
  return /^50*$/.test(exact.slice(end)) && /[02468]$/.test(truncated) ? truncated : value.toFixed(precision);
}

const exponential = (value: number, precision: number) =>
  value.toExponential(precision).replace(/e([-+])(\d)$/, 'e$10$2');

function general(value: number, precision: number): string {
  const scientific = exponential(value, precision - 1);
  const exponent = Number(scientific.split('e')[1]);
  const isFixed = exponent >= -4 && exponent < precision;
  const text = isFixed ? fixed(value, Math.min(DIGITS_MAX, precision - 1 - exponent)) : scientific;
  return text.includes('.') ? text.replace(/\.?0*(?=e|$)/, '') : text;
}

export function formatFloat(value: number, conversion: Conversion): string {
  const sign = signOf(value < 0 || Object.is(value, -0), conversion);
  if (!Number.isFinite(value)) return padNumber(sign, Number.isNaN(value) ? 'nan' : 'inf', conversion, false);
  const precision = Math.min(conversion.precision ?? 6, DIGITS_MAX);
  const style = conversion.letter.toLowerCase();
  const magnitude = Math.abs(value);
  const digits =
    style === 'g'
      ? general(magnitude, precision || 1)
      : (style === 'f' ? fixed : exponential)(magnitude, precision);
  return padNumber(sign, digits, conversion, true);
}
