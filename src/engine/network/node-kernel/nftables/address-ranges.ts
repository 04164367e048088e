/** Ranges of addresses, as rules hold packets against them. Models how nft joins and prints intervals (src/intervals.c, src/segtree.c). */
import { ipText, parseCidr, parseIp } from '../../../../kube/notation/ip-address.ts';

type Bytes = readonly number[];

/** Both ends belong to it; they have the same number of bytes. */
export interface AddressRange {
  readonly low: Bytes;
  readonly high: Bytes;
}

function compareBytes(a: Bytes, b: Bytes): number {
  for (let i = 0; i < a.length; i += 1) {
    const difference = (a[i] as number) - (b[i] as number);
    if (difference !== 0) return difference;
  }
  return 0;
}

const hostMask = (prefixLength: number, index: number): number =>
  0xff >> Math.max(0, Math.min(8, prefixLength - index * 8));

/** `10.96.0.1`, `10.96.0.0/16` or `10.0.0.1-10.0.0.9`; undefined when it is none of them. */
export function parseRange(text: string): AddressRange | undefined {
  if (text.includes('/')) {
    const range = parseCidr(text);
    if (range === undefined) return undefined;
    const low = range.bytes.map((byte, i) => byte & ~hostMask(range.prefixLength, i));
    return { low, high: low.map((byte, i) => byte | hostMask(range.prefixLength, i)) };
  }
  const [first = '', last = first] = text.split('-');
  const [low, high] = [parseIp(first), parseIp(last)];
  return low === undefined || low.length !== high?.length || compareBytes(low, high) > 0
    ? undefined
    : { low, high };
}

export function isInRange(range: AddressRange, address: Bytes): boolean {
  return (
    address.length === range.low.length &&
    compareBytes(range.low, address) <= 0 &&
    compareBytes(address, range.high) <= 0
  );
}

/** The next address, with a byte more where there is none. */
function following(address: Bytes): Bytes {
  const next = [...address];
  for (let i = next.length - 1; i >= 0; i -= 1) {
    next[i] = ((next[i] as number) + 1) & 0xff;
    if (next[i] !== 0) return next;
  }
  return [1, ...next];
}

export const sortedRanges = (ranges: readonly AddressRange[]): readonly AddressRange[] =>
  ranges.toSorted((a, b) => compareBytes(a.low, b.low));

/** Whether `next` begins in `range` or right behind it; it does not begin before it. */
function continues(range: AddressRange, next: AddressRange): boolean {
  const after = following(range.high);
  return after.length > next.low.length || compareBytes(next.low, after) <= 0;
}

/** The same addresses in as few ranges as possible, in order: what overlaps or touches becomes one. */
export function joinedRanges(ranges: readonly AddressRange[]): readonly AddressRange[] {
  const joined: AddressRange[] = [];
  for (const range of sortedRanges(ranges)) {
    const last = joined.at(-1);
    if (last === undefined || !continues(last, range)) joined.push(range);
    else if (compareBytes(last.high, range.high) < 0)
      joined[joined.length - 1] = { low: last.low, high: range.high };
  }
  return joined;
}

/** How many bits both ends share, when the range is all that begins with them; else undefined. */
function prefixLengthOf({ low, high }: AddressRange): number | undefined {
  const at = low.findIndex((byte, i) => byte !== high[i]);
  if (at < 0) return low.length * 8;
  const shared = Math.clz32((low[at] as number) ^ (high[at] as number)) - 24;
  const prefixLength = at * 8 + shared;
  const isWhole = low.every(
    (byte, i) => (byte & hostMask(prefixLength, i)) === 0 && (byte | hostMask(prefixLength, i)) === high[i],
  );
  return isWhole ? prefixLength : undefined;
}

/** `10.96.0.1`, `10.96.0.0/16` or `10.0.0.1-10.0.0.9`. */
export function rangeText(range: AddressRange): string {
  const prefixLength = prefixLengthOf(range);
  if (prefixLength === range.low.length * 8) return ipText(range.low);
  return prefixLength === undefined
    ? `${ipText(range.low)}-${ipText(range.high)}`
    : `${ipText(range.low)}/${prefixLength}`;
}
