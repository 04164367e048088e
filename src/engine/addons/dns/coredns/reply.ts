/** Makes replies, and makes them fit. Models miekg/dns SetReply and Truncate, and request/request.go SizeAndDo and Scrub. */
import type { DnsRecord } from '../../../../kube/resolver/types.ts';
import type { DnsMessage, Edns } from '../../../wires/dns.ts';
import { ednsSize, headSize, messageSize, recordSize, type WrittenNames } from '../../../wires/dns-size.ts';
import type { DnsRequest } from './types.ts';

const UDP_MIN_IN_BYTES = 512;
const TCP_MAX_IN_BYTES = 65_535;
/** From these sizes on a datagram is likely to be cut into fragments, so names are compressed even where there is room. */
const FRAGMENT_IN_BYTES = { v4: 1480, v6: 1220 };
/** Options that are sent back: NSID, EXPIRE, COOKIE, TCP-KEEPALIVE, PADDING. */
const ECHOED_OPTIONS = new Set([3, 9, 10, 11, 12]);

export interface Sections {
  readonly answers?: readonly DnsRecord[];
  readonly authorities?: readonly DnsRecord[];
  readonly additionals?: readonly DnsRecord[];
  readonly isAuthoritative?: boolean;
  readonly isTruncated?: boolean;
}

/** A reply to `query` with its id, its first question and, for queries, what it desired. */
export function replyTo(query: DnsMessage, rcode: string, sections: Sections = {}): DnsMessage {
  const isQuery = query.opcode === 0;
  return {
    id: query.id,
    opcode: query.opcode,
    rcode,
    isResponse: true,
    isAuthoritative: sections.isAuthoritative ?? false,
    isTruncated: sections.isTruncated ?? false,
    isRecursionDesired: isQuery && query.isRecursionDesired,
    isRecursionAvailable: false,
    isAuthenticData: false,
    isCheckingDisabled: isQuery && query.isCheckingDisabled,
    questions: query.questions.slice(0, 1),
    answers: sections.answers ?? [],
    authorities: sections.authorities ?? [],
    additionals: sections.additionals ?? [],
    edns: null,
    isCompressed: false,
  };
}

/** The room that the client has for an answer. */
export function maxReplySize({ message, transport }: DnsRequest): number {
  if (transport === 'tcp') return TCP_MAX_IN_BYTES;
  return Math.max(UDP_MIN_IN_BYTES, message.edns?.sizeInBytes ?? 0);
}

/** The OPT record of a reply: as the client's, whatever an upstream said, but with the options that mean something. */
export function withEdns(reply: DnsMessage, query: DnsMessage): DnsMessage {
  if (query.edns === null) return reply;
  const { sizeInBytes, isDnssecOk, options } = query.edns;
  const edns: Edns = {
    sizeInBytes,
    version: 0,
    isDnssecOk,
    options: reply.edns?.options ?? options.filter(({ code }) => ECHOED_OPTIONS.has(code)),
  };
  return { ...reply, edns };
}

/** Leaves out records from the end of the last section on, until the rest fits with its names compressed. */
function truncated(reply: DnsMessage, roomInBytes: number): DnsMessage {
  const room = roomInBytes - (reply.edns === null ? 0 : ednsSize(reply.edns));
  const written: WrittenNames = new Set();
  let size = headSize(reply.questions, written);
  const kept = [reply.answers, reply.authorities, reply.additionals].map((records) => {
    let count = 0;
    while (count < records.length && size < room) {
      const next = size + recordSize(records[count] as DnsRecord, size, written);
      size = Math.min(next, room);
      if (next <= room) count += 1;
    }
    return count === records.length ? records : records.slice(0, count);
  });
  const [answers = [], authorities = [], additionals = []] = kept;
  const isWhole =
    answers === reply.answers && authorities === reply.authorities && additionals === reply.additionals;
  return {
    ...reply,
    answers,
    authorities,
    additionals,
    isTruncated: reply.isTruncated || !isWhole,
    isCompressed: true,
  };
}

/** The reply as it leaves: with the OPT record, cut to the client's room, compressed where that spares a fragment. */
export function scrubReply(reply: DnsMessage, request: DnsRequest): DnsMessage {
  const whole = { ...withEdns(reply, request.message), isCompressed: false };
  const size = messageSize(whole);
  const room = maxReplySize(request);
  if (size > room) return truncated(whole, room);
  const limit = request.client.ip.includes(':') ? FRAGMENT_IN_BYTES.v6 : FRAGMENT_IN_BYTES.v4;
  return request.transport === 'udp' && size > limit ? { ...whole, isCompressed: true } : whole;
}
