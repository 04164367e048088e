/** IP addresses and ranges as bytes: 4 of them, or 16. Models net/netip and k8s.io/utils/net, whose older parser lets leading zeros pass. */
import { isAllDigits } from '../../base/go/digits.ts';

export interface IpRange {
  readonly bytes: readonly number[];
  readonly prefixLength: number;
}

function parseV4(text: string): readonly number[] | undefined {
  const parts = text.split('.');
  const fits = (part: string) => part !== '' && part.length <= 4 && isAllDigits(part) && Number(part) <= 255;
  return parts.length === 4 && parts.every(fits) ? parts.map(Number) : undefined;
}

function groupsOf(half: string): readonly string[] {
  return half === '' ? [] : half.split(':');
}

/** Two bytes a group; the last may be an IPv4 address. */
function bytesOfGroups(groups: readonly string[]): readonly number[] | undefined {
  const out: number[] = [];
  for (const [i, group] of groups.entries()) {
    const v4 = i === groups.length - 1 && group.includes('.') ? parseV4(group) : undefined;
    if (v4 !== undefined) out.push(...v4);
    else if (/^[0-9a-f]{1,4}$/i.test(group)) {
      const value = Number.parseInt(group, 16);
      out.push(value >> 8, value & 255);
    } else return undefined;
  }
  return out;
}

function parseV6(text: string): readonly number[] | undefined {
  const [head = '', tail, more] = text.split('::');
  const front = bytesOfGroups(groupsOf(head));
  const back = bytesOfGroups(groupsOf(tail ?? ''));
  if (more !== undefined || front === undefined || back === undefined) return undefined;
  const missing = 16 - front.length - back.length;
  if (tail === undefined ? missing !== 0 : missing < 2) return undefined;
  return [...front, ...Array.from({ length: missing }, () => 0), ...back];
}

/** The bytes of an address, or undefined. */
export function parseIp(text: string): readonly number[] | undefined {
  return text.includes(':') ? parseV6(text) : parseV4(text);
}

/** Whether 16 bytes carry an IPv4 address, as in `::ffff:1.2.3.4`. */
export function isMappedV4(bytes: readonly number[]): boolean {
  return bytes.length === 16 && bytes.slice(0, 12).join() === '0,0,0,0,0,0,0,0,0,0,255,255';
}

/** A range such as `10.96.0.0/16`; bits behind the prefix are kept as they stand. */
export function parseCidr(text: string): IpRange | undefined {
  const slash = text.indexOf('/');
  const bytes = slash < 0 ? undefined : parseIp(text.slice(0, slash));
  const bits = text.slice(slash + 1);
  if (bytes === undefined || !isAllDigits(bits) || bits === '' || bits.length > 3) return undefined;
  const prefixLength = Number(bits);
  return prefixLength <= bytes.length * 8 ? { bytes, prefixLength } : undefined;
}

function maskOf({ bytes, prefixLength }: IpRange, index: number): number {
  const bits = Math.max(0, Math.min(8, prefixLength - index * 8));
  return bytes[index] === undefined ? 0 : (0xff00 >> bits) & 0xff;
}

/** The first address of a range. */
export function networkOf(range: IpRange): readonly number[] {
  return range.bytes.map((byte, i) => byte & maskOf(range, i));
}

/** An IPv4 address as a number, for those who count or divide ranges. */
export function numberOfIp(bytes: readonly number[]): number {
  return bytes.reduce((sum, byte) => sum * 256 + byte, 0);
}

export function ipOfNumber(address: number): string {
  return ipText([24, 16, 8, 0].map((bits) => Math.floor(address / 2 ** bits) % 256));
}

export function contains(range: IpRange, ip: readonly number[]): boolean {
  return (
    ip.length === range.bytes.length &&
    networkOf({ bytes: ip, prefixLength: range.prefixLength }).join() === networkOf(range).join()
  );
}

/** The longest run of zero groups, of two at least, as [start, length]. */
function longestZeros(groups: readonly number[]): readonly [number, number] {
  let best: readonly [number, number] = [-1, 1];
  for (let i = 0; i < groups.length; i += 1) {
    let length = 0;
    while (groups[i + length] === 0) length += 1;
    if (length > best[1]) best = [i, length];
    i += length;
  }
  return best;
}

/** The canonical text of an address; that of IPv6 is RFC 5952's. */
export function ipText(bytes: readonly number[]): string {
  if (bytes.length === 4) return bytes.join('.');
  if (isMappedV4(bytes)) return bytes.slice(12).join('.');
  const groups = Array.from({ length: 8 }, (_, i) => ((bytes[i * 2] ?? 0) << 8) | (bytes[i * 2 + 1] ?? 0));
  const [start, length] = longestZeros(groups);
  const hex = (list: readonly number[]) => list.map((group) => group.toString(16)).join(':');
  return start < 0 ? hex(groups) : `${hex(groups.slice(0, start))}::${hex(groups.slice(start + length))}`;
}
