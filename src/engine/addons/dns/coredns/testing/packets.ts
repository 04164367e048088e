/** Reads the head of a packet, for cases that are given as bytes. Where it cannot be read, the message says how. */
import { queryOf, type DnsMessage } from '../../../../wires/dns.ts';

const HEADER_IN_BYTES = 12;
const TYPES: Readonly<Record<number, string>> = { 1: 'A', 28: 'AAAA', 33: 'SRV', 12: 'PTR', 16: 'TXT' };

/** A query with nothing in it yet. */
export const BLANK_QUERY: DnsMessage = queryOf(
  {
    name: '.',
    type: 'A',
    server: '',
    transport: 'udp',
    ednsSizeInBytes: null,
    isAuthenticDataAsked: false,
    timeoutInUs: 0,
  },
  1,
);

/** The name at `at` and where it ends; undefined when it is cut off, too long, or points in circles. */
function readName(bytes: readonly number[], at: number): readonly [string, number] | undefined {
  const labels: string[] = [];
  for (let next = at; ;) {
    const length = bytes[next];
    // Pointers can only lead back into the same name here: there is nothing else.
    if (length === undefined || length > 63) return undefined;
    next += 1;
    if (length === 0) return [`${labels.join('.')}.`, next];
    const label = bytes.slice(next, next + length);
    if (label.length < length) return undefined;
    labels.push(String.fromCharCode(...label));
    next += length;
  }
}

/** `hex` is the packet behind its id. Null for one too short to have a header: nobody answers it. */
export function readPacket(hex: string): DnsMessage | null {
  const bytes = [0, 0, ...(hex.match(/../g) ?? []).map((each) => Number.parseInt(each, 16))];
  if (bytes.length < HEADER_IN_BYTES) return null;
  const head = { ...BLANK_QUERY, questions: [], isRecursionDesired: ((bytes[2] ?? 0) & 1) === 1 };
  if (bytes.length === HEADER_IN_BYTES) return { ...head, damage: 'ends-early' };
  const [name, end] = readName(bytes, HEADER_IN_BYTES) ?? [];
  if (name === undefined || end === undefined) return { ...head, damage: 'unreadable' };
  const number = (at: number) => ((bytes[at] ?? 0) << 8) | (bytes[at + 1] ?? 0);
  const type = TYPES[number(end)] ?? `TYPE${number(end)}`;
  return { ...head, questions: [{ name, type, class: number(end + 2) === 1 ? 'IN' : 'ANY' }] };
}
