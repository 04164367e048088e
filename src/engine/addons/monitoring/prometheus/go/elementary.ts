/**
 * Elementary functions by sums, products and square roots alone: those of `Math` may differ in their last bit from one browser to the other, and
 * then so might a run. Relative errors stay below 1e-14.
 */

const LN2_HIGH = 0.69314718036912381649;
const LN2_LOW = 1.90821492927058770002e-10;
const LARGEST_POWER = 8.98846567431158e307;
const SMALLEST_POWER = 2.2250738585072014e-308;
const bits = new DataView(new ArrayBuffer(8));

/** `value` · 2^`exponent`, exact where a float can hold it. */
function scale(value: number, exponent: number): number {
  if (exponent > 1023)
    return exponent > 2200 ? value * Number.POSITIVE_INFINITY : scale(value * LARGEST_POWER, exponent - 1023);
  if (exponent < -1022)
    return exponent < -2200
      ? Math.sign(value) * Number.MIN_VALUE * 0.25
      : scale(value * SMALLEST_POWER, exponent + 1022);
  bits.setUint32(0, (exponent + 1023) << 20);
  bits.setUint32(4, 0);
  return value * bits.getFloat64(0);
}

/** mantissa · 2^exponent = value, with the mantissa between √½ and √2. `value` is positive and finite. */
function split(value: number): readonly [mantissa: number, exponent: number] {
  const isTiny = value < 2.3e-308;
  bits.setFloat64(0, isTiny ? value * 2 ** 54 : value);
  const high = bits.getUint32(0);
  const exponent = (high >>> 20) - 1023 - (isTiny ? 54 : 0);
  bits.setUint32(0, (high & 0xfffff) | (1023 << 20));
  const mantissa = bits.getFloat64(0);
  return mantissa > Math.SQRT2 ? [mantissa / 2, exponent + 1] : [mantissa, exponent];
}

/** The logarithm of a number between √½ and √2: 2·artanh((m − 1) / (m + 1)). */
function smallLn(mantissa: number): number {
  const s = (mantissa - 1) / (mantissa + 1);
  const square = s * s;
  let sum = 0;
  for (let power = 25; power >= 3; power -= 2) sum = (sum + 1 / power) * square;
  return 2 * s * (1 + sum);
}

function isOrdinary(x: number): boolean {
  return x > 0 && x < Number.POSITIVE_INFINITY;
}

function unusualLogarithm(x: number): number {
  if (x === 0) return Number.NEGATIVE_INFINITY;
  return x > 0 ? x : Number.NaN;
}

export function ln(x: number): number {
  if (!isOrdinary(x)) return unusualLogarithm(x);
  const [mantissa, exponent] = split(x);
  return exponent * LN2_HIGH + (exponent * LN2_LOW + smallLn(mantissa));
}

/** Exact for powers of two. */
export function log2(x: number): number {
  if (!isOrdinary(x)) return unusualLogarithm(x);
  const [mantissa, exponent] = split(x);
  return exponent + smallLn(mantissa) / Math.LN2;
}

export function log10(x: number): number {
  return log2(x) * (Math.LN2 / Math.LN10);
}

/** ln(1 + x), good for the smallest x, too. */
function ln1p(x: number): number {
  const sum = 1 + x;
  return sum === 1 || !Number.isFinite(sum) ? x : (ln(sum) * x) / (sum - 1);
}

export function exp(x: number): number {
  if (Number.isNaN(x)) return x;
  if (x > 709.782712893384) return Number.POSITIVE_INFINITY;
  if (x < -745.1332191019412) return 0;
  const exponent = Math.round(x / Math.LN2);
  const rest = x - exponent * LN2_HIGH - exponent * LN2_LOW;
  let sum = 1;
  for (let i = 16; i >= 1; i -= 1) sum = 1 + (sum * rest) / i;
  return scale(sum, exponent);
}

/** Powers whose result does not depend on the size of the numbers alone. Undefined: an ordinary case. */
function unusualPower(x: number, y: number): number | undefined {
  if (y === 0 || x === 1) return 1;
  if (Number.isNaN(x) || Number.isNaN(y)) return Number.NaN;
  const isOdd = Math.abs(y) % 2 === 1;
  const signed = (size: number) => (isOdd && (x < 0 || Object.is(x, -0)) ? -size : size);
  if (x === 0) return signed(y < 0 ? Number.POSITIVE_INFINITY : 0);
  if (!Number.isFinite(y)) {
    if (x === -1) return 1;
    return Math.abs(x) > 1 === y > 0 ? Number.POSITIVE_INFINITY : 0;
  }
  if (!Number.isFinite(x)) return signed(y < 0 ? 0 : Number.POSITIVE_INFINITY);
  return x < 0 && !Number.isInteger(y) ? Number.NaN : undefined;
}

/** x^y like Go's math.Pow: whole powers by squaring, so that those of whole numbers are exact. */
export function pow(x: number, y: number): number {
  const unusual = unusualPower(x, y);
  if (unusual !== undefined) return unusual;
  const size = Math.abs(y);
  if (size >= 2 ** 53) return exp(y * ln(Math.abs(x)));
  let whole = Math.floor(size);
  const part = size - whole;
  let result = part === 0 ? 1 : exp(part * ln(x));
  // Mantissas and exponents apart, so that nothing overflows on the way.
  let [factor, factorExponent] = split(Math.abs(x));
  let exponent = 0;
  for (; whole > 0; whole = Math.floor(whole / 2)) {
    if (whole % 2 === 1) {
      result *= factor;
      exponent += factorExponent;
    }
    const [mantissa, carried] = split(factor * factor);
    factor = mantissa;
    factorExponent = Math.max(-1e5, Math.min(1e5, 2 * factorExponent + carried));
  }
  const isNegative = x < 0 && size % 2 === 1;
  const value = y < 0 ? scale(1 / result, -exponent) : scale(result, exponent);
  return isNegative ? -value : value;
}

/** π · 2^200. */
const PI_200 = 0x3243f6a8885a308d313198a2e03707344a4093822299f31d008n;

/** How many quarter turns are in an angle, from 0 to 3, and what is left of it, between −π/4 and π/4. */
function quarters(x: number): readonly [quarter: number, rest: number] {
  const count = Math.round(x / (Math.PI / 2));
  if (Math.abs(count) < 1e5) {
    // π/2 in three parts, the first two with so few digits that the products are exact.
    const rest =
      x - count * 1.5707963267341256 - count * 6.077100506303966e-11 - count * 2.0222662487959506e-21;
    return [((count % 4) + 4) % 4, rest];
  }
  const [mantissa, exponent] = split(Math.abs(x));
  const whole = BigInt(mantissa * 2 ** 53);
  const shift = BigInt(exponent - 53 + 200);
  const angle = shift >= 0n ? whole << shift : whole >> -shift;
  const half = PI_200 / 2n;
  const turns = (angle + half / 2n) / half;
  const rest = Number(angle - turns * half) / 2 ** 200;
  const quarter = Number(turns % 4n);
  return x < 0 ? [(4 - quarter) % 4, -rest] : [quarter, rest];
}

function smallSin(x: number): number {
  const square = x * x;
  let sum = 1;
  for (let i = 18; i >= 2; i -= 2) sum = 1 - (sum * square) / (i * (i + 1));
  return x * sum;
}

function smallCos(x: number): number {
  const square = x * x;
  let sum = 1;
  for (let i = 18; i >= 2; i -= 2) sum = 1 - (sum * square) / (i * (i - 1));
  return sum;
}

export function sin(x: number): number {
  if (!Number.isFinite(x)) return Number.NaN;
  if (x === 0) return x;
  const [quarter, rest] = quarters(x);
  const value = quarter % 2 === 0 ? smallSin(rest) : smallCos(rest);
  return quarter < 2 ? value : -value;
}

export function cos(x: number): number {
  if (!Number.isFinite(x)) return Number.NaN;
  const [quarter, rest] = quarters(x);
  const value = quarter % 2 === 0 ? smallCos(rest) : smallSin(rest);
  return quarter === 1 || quarter === 2 ? -value : value;
}

export function tan(x: number): number {
  return x === 0 ? x : sin(x) / cos(x);
}

export function atan(x: number): number {
  if (Number.isNaN(x) || x === 0) return x;
  if (Math.abs(x) > 1) return (x > 0 ? Math.PI / 2 : -Math.PI / 2) - atan(1 / x);
  // Half the angle, twice: the series then needs few terms.
  let t = x;
  for (let i = 0; i < 2; i += 1) t /= 1 + Math.sqrt(1 + t * t);
  const square = t * t;
  let sum = 0;
  for (let power = 25; power >= 3; power -= 2) sum = (1 / power - sum) * square;
  return 4 * t * (1 - sum);
}

export function atan2(y: number, x: number): number {
  if (Number.isNaN(x) || Number.isNaN(y)) return Number.NaN;
  const isLeft = x < 0 || Object.is(x, -0);
  const signed = (angle: number) => (y < 0 || Object.is(y, -0) ? -angle : angle);
  if (y === 0) return signed(isLeft ? Math.PI : 0);
  if (x === 0) return signed(Math.PI / 2);
  if (!Number.isFinite(x)) {
    const angle = Number.isFinite(y) ? 0 : Math.PI / 4;
    return signed(isLeft ? Math.PI - angle : angle);
  }
  if (!Number.isFinite(y)) return signed(Math.PI / 2);
  const angle = atan(Math.abs(y / x));
  return signed(isLeft ? Math.PI - angle : angle);
}

export function asin(x: number): number {
  return Math.abs(x) <= 1 ? (x === 0 ? x : atan2(x, Math.sqrt((1 - x) * (1 + x)))) : Number.NaN;
}

export function acos(x: number): number {
  return Math.abs(x) <= 1 ? 2 * atan2(Math.sqrt(1 - x), Math.sqrt(1 + x)) : Number.NaN;
}

/** e^x / 2, where e^x itself may be too large. */
function halfExp(x: number): number {
  const root = exp(x / 2);
  return (root / 2) * root;
}

export function sinh(x: number): number {
  const size = Math.abs(x);
  if (size >= 0.5) {
    const half = halfExp(size) - 0.5 / exp(size);
    return x < 0 ? -half : half;
  }
  const square = x * x;
  let sum = 1;
  for (let i = 14; i >= 2; i -= 2) sum = 1 + (sum * square) / (i * (i + 1));
  return x * sum;
}

export function cosh(x: number): number {
  const size = Math.abs(x);
  return halfExp(size) + 0.5 / exp(size);
}

export function tanh(x: number): number {
  if (Math.abs(x) < 0.5) return sinh(x) / cosh(x);
  const size = 1 - 2 / (exp(2 * Math.abs(x)) + 1);
  return x < 0 ? -size : size;
}

export function asinh(x: number): number {
  const size = Math.abs(x);
  if (x === 0 || !Number.isFinite(x)) return x;
  const value =
    size > 2 ** 28 ? ln(size) + Math.LN2 : ln1p(size + (size * size) / (1 + Math.sqrt(1 + size * size)));
  return x < 0 ? -value : value;
}

export function acosh(x: number): number {
  if (!(x >= 1)) return Number.NaN;
  if (x > 2 ** 28) return ln(x) + Math.LN2;
  const above = x - 1;
  return ln1p(above + Math.sqrt(2 * above + above * above));
}

export function atanh(x: number): number {
  if (!(Math.abs(x) <= 1)) return Number.NaN;
  const value = ln1p((2 * Math.abs(x)) / (1 - Math.abs(x))) / 2;
  return x < 0 || Object.is(x, -0) ? -value : value;
}
