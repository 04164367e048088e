/**
 * Samples of one series, packed: a byte for a sample that came in time and changed little, nine for an arbitrary float. A chunk is never changed, but
 * versions of it share one array of bytes: the longest appends in place, any other copies first. So a scrape of ten thousand series costs
 * ten thousand small objects, whatever the past holds.
 */
import { named } from '../../../../../base/graph/named-values.ts';

/** The time before the first sample is 0, and so is the value. */
export interface Chunk {
  readonly bytes: SharedBytes;
  /** How many of the bytes are this version's. */
  readonly size: number;
  readonly count: number;
  readonly firstMs: number;
  readonly lastMs: number;
  readonly lastDeltaInMs: number;
  readonly lastValue: number;
  /** What the hash of the state takes in: behind this version's bytes stand those of futures. */
  readonly [Symbol.iterator]: (this: Chunk) => Iterator<number>;
}

function ownBytes(this: Chunk): Iterator<number> {
  return this.bytes.array.subarray(0, this.size).values();
}
named('prometheus/ownBytes', ownBytes);

/** `used`: up to where the longest version has written. */
interface SharedBytes {
  array: Uint8Array;
  used: number;
}

/** Samples of a time, ready to be computed with. */
export interface Samples {
  readonly times: Float64Array;
  readonly values: Float64Array;
  /** 1 where a sample says that the series has ended; absent when none does. */
  readonly stale?: Uint8Array;
}

export type SampleValue = number | 'stale';

/** How a value is written: the two lowest bits of its first byte. */
const SAME = 0;
const WHOLE_STEP = 1;
const RAW = 2;
const STALE = 3;
/** The third bit: the sample did not come as long after the last one as that after its own. */
const OUT_OF_STEP = 4;
const SMALL_STEPS = 31;
const LARGEST_STEP = 2 ** 51;
const LONGEST_SAMPLE = 20;
const FIRST_BYTES = 16;

const float = new DataView(new ArrayBuffer(8));

function writeNumber(array: Uint8Array, from: number, value: number): number {
  // Zigzag, so that small negative numbers are short, too.
  let rest = value < 0 ? -2 * value - 1 : 2 * value;
  let at = from;
  for (; rest >= 128; rest = Math.floor(rest / 128)) array[at++] = (rest % 128) | 128;
  array[at++] = rest;
  return at;
}

/** Where reading goes on is left in `readAt`: a pair would be one more object for every sample. */
let readAt = 0;

function readNumber(array: Uint8Array, from: number): number {
  let value = 0;
  let scale = 1;
  let at = from;
  for (;;) {
    const byte = array[at++] as number;
    value += (byte & 127) * scale;
    if (byte < 128) break;
    scale *= 128;
  }
  readAt = at;
  return value % 2 === 1 ? -(value + 1) / 2 : value / 2;
}

function roomFor({ bytes, size }: Pick<Chunk, 'bytes' | 'size'>): SharedBytes {
  if (bytes.used === size && bytes.array.length - size >= LONGEST_SAMPLE) return bytes;
  const array = new Uint8Array(Math.max(FIRST_BYTES, size) * 2 + LONGEST_SAMPLE);
  array.set(bytes.array.subarray(0, size));
  // The longest version takes its array along: nobody writes to the old one any more.
  if (bytes.used === size) {
    bytes.array = array;
    return bytes;
  }
  return { array, used: size };
}

const NONE: Chunk = {
  bytes: { array: new Uint8Array(0), used: 0 },
  size: 0,
  count: 0,
  firstMs: 0,
  lastMs: 0,
  lastDeltaInMs: 0,
  lastValue: 0,
  [Symbol.iterator]: ownBytes,
};

/** The kind of a value behind another one, and by how much it is larger where that is whole. */
function kindOf(value: SampleValue, last: number): number {
  if (value === 'stale') return STALE;
  if (Object.is(value, last)) return SAME;
  const step = value - last;
  return Math.abs(step) < LARGEST_STEP &&
    Number.isInteger(step) &&
    Number.isSafeInteger(last) &&
    last + step === value &&
    !Object.is(value, -0)
    ? WHOLE_STEP
    : RAW;
}

/** `chunk` with one more sample, which must be later than its last; a new chunk when there is none. */
export function withSample(chunk: Chunk | undefined, timeMs: number, value: SampleValue): Chunk {
  const before = chunk ?? NONE;
  const bytes =
    chunk === undefined ? { array: new Uint8Array(FIRST_BYTES + LONGEST_SAMPLE), used: 0 } : roomFor(chunk);
  const { array } = bytes;
  const deltaInMs = timeMs - before.lastMs;
  const isInStep = deltaInMs === before.lastDeltaInMs;
  const kind = kindOf(value, before.lastValue);
  const step = kind === WHOLE_STEP ? (value as number) - before.lastValue : 0;
  const isSmall = step > 0 && step < SMALL_STEPS;
  let at = before.size;
  array[at++] = kind | (isInStep ? 0 : OUT_OF_STEP) | ((isSmall ? step : 0) << 3);
  if (!isInStep) at = writeNumber(array, at, deltaInMs - before.lastDeltaInMs);
  if (kind === WHOLE_STEP && !isSmall) at = writeNumber(array, at, step);
  if (kind === RAW) {
    float.setFloat64(0, value as number);
    for (let i = 0; i < 8; i += 1) array[at++] = float.getUint8(i);
  }
  bytes.used = at;
  return {
    bytes,
    size: at,
    count: before.count + 1,
    firstMs: before.count === 0 ? timeMs : before.firstMs,
    lastMs: timeMs,
    lastDeltaInMs: deltaInMs,
    lastValue: value === 'stale' ? before.lastValue : value,
    [Symbol.iterator]: ownBytes,
  };
}

/** The chunk with no more room than it needs, for when nothing is appended any more. */
export function sealed(chunk: Chunk): Chunk {
  const { size, count, firstMs, lastMs, lastDeltaInMs, lastValue } = chunk;
  const bytes = { array: chunk.bytes.array.slice(0, size), used: size };
  return { bytes, size, count, firstMs, lastMs, lastDeltaInMs, lastValue, [Symbol.iterator]: ownBytes };
}

/** Unpacks into `samples` from position `from`; returns the position behind, and whether there are staleness markers. */
export function unpack(
  chunk: Chunk,
  times: Float64Array,
  values: Float64Array,
  stale: Uint8Array,
  from: number,
): boolean {
  const { array } = chunk.bytes;
  let at = 0;
  let timeMs = 0;
  let deltaInMs = 0;
  let value = 0;
  let hasStale = false;
  for (let i = from; i < from + chunk.count; i += 1) {
    const head = array[at++] as number;
    if ((head & OUT_OF_STEP) !== 0) {
      deltaInMs += readNumber(array, at);
      at = readAt;
    }
    timeMs += deltaInMs;
    const kind = head & 3;
    if (kind === WHOLE_STEP) {
      if (head >> 3 !== 0) value += head >> 3;
      else {
        value += readNumber(array, at);
        at = readAt;
      }
    } else if (kind === RAW) {
      for (let byte = 0; byte < 8; byte += 1) float.setUint8(byte, array[at++] as number);
      value = float.getFloat64(0);
    } else if (kind === STALE) {
      stale[i] = 1;
      hasStale = true;
    }
    times[i] = timeMs;
    values[i] = kind === STALE ? Number.NaN : value;
  }
  return hasStale;
}
