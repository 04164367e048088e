import type { HopEvent } from '../../../protocol/trace.ts';
import { nodeNameOfPart, partName } from './caption-names.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** A rule of `captions.json` with its places for a message on a node's network. */
export interface NetworkCaptionLine {
  readonly rule: string;
  readonly params: Readonly<Record<string, string | number>>;
  readonly weight: number;
}

type Rule = readonly [rule: string, weight: number];

/** Packets that only open and end a connection. */
const MANNERS = new Set(['SYN', 'SYN-ACK', 'FIN', 'closed', 'close']);
const FAILURE = /^(?:RST|unreachable|E[A-Z]{4,})$/;

/** `/cart · 10.0.0.1:4000 → 10.0.0.2:80` → `10.0.0.2:80` */
const destinationOf = ({ label }: HopEvent): string => label.split(' → ').at(-1) ?? '';
/** What the request is about; empty where no packet says it. */
const pathOf = ({ label }: HopEvent): string =>
  label.includes(' · ') ? (label.split(' · ', 1)[0] ?? '') : label;

/** A request has the same word all the way; whatever has another one is on its way back. */
function isAnswer(trace: TraceWindow, hop: HopEvent): boolean {
  // A program's call that belongs to no request begins one, if anything follows it.
  if (hop.exchange === 0) return trace.byExchange(hop.id).length === 0;
  const request = trace.byExchange(hop.exchange).find(({ verb }) => !MANNERS.has(verb));
  return request !== undefined && request.verb !== hop.verb;
}

function ruleOfPacket(trace: TraceWindow, hop: HopEvent): Rule {
  if (FAILURE.test(hop.verb)) return ['packet-refused', 84];
  if (hop.verb === 'FIN') return ['packet-fin', 24];
  if (hop.verb === 'SYN-ACK') return ['packet-syn-ack', 42];
  if (hop.verb === 'ACK') return ['packet-ack', 20];
  const isFromOutside = hop.from === 'clients';
  if (hop.verb === 'SYN') {
    if (isFromOutside) return ['packet-syn', 58];
    const [first] = trace.byExchange(hop.exchange);
    const isRedirected = first !== undefined && first !== hop && destinationOf(first) !== destinationOf(hop);
    return isRedirected ? ['packet-redirected', 72] : ['packet-passed-on', 50];
  }
  if (isAnswer(trace, hop)) return hop.to === 'clients' ? ['packet-answered', 68] : ['packet-answer', 52];
  return isFromOutside ? ['packet-asked', 62] : ['packet-request', 54];
}

/** Whoever has the node's disk answers for its files. */
const isAboutFiles = ({ from, to }: HopEvent): boolean =>
  !from.startsWith('kernel/') && !to.startsWith('kernel/');

function ruleOfSyscall(trace: TraceWindow, hop: HopEvent): Rule {
  if (isAboutFiles(hop)) return [hop.role === 'answer' ? 'files-read' : 'files-asked', 22];
  const isToProgram = hop.from.startsWith('kernel/');
  if (hop.verb === 'listen') return ['syscall-listen', 48];
  if (MANNERS.has(hop.verb)) return ['syscall-close', 22];
  if (FAILURE.test(hop.verb)) return isToProgram ? ['syscall-failed', 80] : ['syscall-close', 22];
  if (isToProgram) return isAnswer(trace, hop) ? ['syscall-answered', 66] : ['syscall-reads', 66];
  return isAnswer(trace, hop) ? ['syscall-answers', 64] : ['syscall-asks', 64];
}

function ruleOfNetlink({ role, verb, label }: HopEvent): Rule {
  if (role === 'answer') return ['netlink-answer', 26];
  const isLook = verb === 'iptables-save' || (verb === 'iptables' && / -[CSL] /.test(label));
  return isLook ? ['netlink-look', 28] : ['netlink-write', 61];
}

/** The caption of a message between a program and its kernel, between kernels, or of rules for one of them. */
export function captionForNetworkHop(trace: TraceWindow, hop: HopEvent): NetworkCaptionLine {
  const isToProgram = hop.from.startsWith('kernel/') || hop.to.startsWith('process/');
  const [rule, weight] =
    hop.wire === 'netlink'
      ? ruleOfNetlink(hop)
      : hop.wire === 'packet'
        ? ruleOfPacket(trace, hop)
        : ruleOfSyscall(trace, hop);
  return {
    rule,
    weight,
    params: {
      from: partName(hop.from),
      to: partName(hop.to),
      node: nodeNameOfPart(isToProgram ? hop.from : hop.to),
      program: partName(isToProgram ? hop.to : hop.from),
      address: destinationOf(hop),
      request: `${hop.verb} ${pathOf(hop)}`.trim(),
      code: hop.verb,
      port: hop.label,
    },
  };
}
