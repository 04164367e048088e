/** What the inspector shows of messages on a node's network: system calls, packets, and rules on their way into the kernel. */
import type { HopEvent } from '../../protocol/trace.ts';
import type { EventDetail } from '../../protocol/update.ts';
import type { Simulator } from '../sim/simulator.ts';
import type { RuleAnswer, RuleRequest } from '../wires/netlink.ts';
import { type FileAnswer, type FileCall, isFileAnswer, isFileCall } from '../wires/files.ts';
import { endpointText, type Endpoint, type Packet, type Payload } from '../wires/packet.ts';
import type { SocketEvent, Syscall } from '../wires/syscall.ts';
import { isWebRequest, isWebResponse } from '../wires/web.ts';
import { ruleTraversalOf } from './rule-traversal.ts';

type Row = EventDetail['rows'][number];
type Described = Pick<EventDetail, 'rows' | 'sent' | 'passage' | 'rejection'>;

/** Of long bodies the page shows the beginning only. */
const LINES_MAX = 400;

const head = (headers: readonly (readonly [string, string])[]) =>
  headers.map(([name, value]) => `${name}: ${value}`);

/** HTTP as it is on the wire; other things that programs say as the plain data that they are. */
function bodyText(payload: Payload | null, plain: (value: unknown) => string): string {
  if (payload === null) return '';
  const { body } = payload;
  if (isWebRequest(body))
    return [
      `${body.method} ${body.path} HTTP/1.1`,
      `Host: ${body.host}`,
      ...head(body.headers.filter(([name]) => name !== 'Host')),
      '',
      body.body,
    ].join('\n');
  if (isWebResponse(body))
    return [
      `HTTP/1.1 ${body.code}`,
      ...head(body.headers),
      '',
      body.data === undefined ? body.body : plain(body.data),
    ].join('\n');
  return plain(body);
}

const ends = (source: Endpoint, destination: Endpoint): readonly Row[] => [
  { name: 'source', value: endpointText(source) },
  { name: 'destination', value: endpointText(destination) },
];

function describePacket(packet: Packet, plain: (value: unknown) => string): Described {
  const { protocol, segment, source, destination, payload } = packet;
  return {
    rows: [
      { name: 'protocol', value: protocol.toUpperCase() },
      { name: 'segment', value: segment },
      ...ends(source, destination),
    ],
    sent: bodyText(payload, plain),
  };
}

const cut = (lines: readonly string[]) =>
  lines.length <= LINES_MAX ? lines : [...lines.slice(0, LINES_MAX), `# … +${lines.length - LINES_MAX}`];

/** What a program reads of files on its node: their names, or what stands in them. */
function describeFiles(body: FileCall | FileAnswer): Described {
  if ('call' in body) {
    const what = body.call === 'glob' ? body.patterns.join('\n') : 'path' in body ? body.path : '';
    return { rows: [{ name: 'call', value: body.call }], sent: 'text' in body ? body.text : what };
  }
  if (body.answer === 'files') return { rows: [], sent: cut(body.files.map(({ path }) => path)).join('\n') };
  if (body.answer === 'text') return { rows: [], sent: cut(body.text.split('\n')).join('\n') };
  return { rows: body.answer === 'error' ? [{ name: 'error', value: body.why }] : [], sent: '' };
}

function describeSyscall(
  body: Syscall | SocketEvent | FileCall | FileAnswer,
  plain: (value: unknown) => string,
): Described {
  if (isFileCall(body) || isFileAnswer(body)) return describeFiles(body);
  if ('call' in body) {
    const rows: Row[] = [{ name: 'call', value: body.call }];
    if (body.call === 'listen') rows.push({ name: 'destination', value: `${body.address}:${body.port}` });
    if (body.call === 'connect') rows.push({ name: 'destination', value: endpointText(body.to) });
    return { rows, sent: 'payload' in body ? bodyText(body.payload, plain) : '' };
  }
  if (body.event === 'data') return { rows: ends(body.from, body.to), sent: bodyText(body.payload, plain) };
  return { rows: body.event === 'failed' ? [{ name: 'error', value: body.why }] : [], sent: '' };
}

function describeRules(body: RuleRequest | RuleAnswer, plain: (value: unknown) => string): Described {
  if ('message' in body) return { rows: [], sent: body.message };
  if (!('kind' in body)) return { rows: [], sent: cut(body.lines).join('\n') };
  if (body.kind === 'iptables')
    return { rows: [{ name: 'call', value: body.kind }], sent: `iptables ${body.arguments.join(' ')}` };
  if (!('lines' in body)) return { rows: [{ name: 'call', value: body.kind }], sent: plain(body) };
  const { lines } = body;
  return {
    rows: [
      { name: 'call', value: body.kind },
      { name: 'lines', value: String(lines.length) },
    ],
    sent: cut(lines).join('\n'),
  };
}

/** Null for messages on other wires. `plain` writes data as text. */
export function describeNetworkMessage(
  simulator: Simulator,
  { id, wire, exchange }: HopEvent,
  payload: unknown,
  plain: (value: unknown) => string,
): Described | null {
  if (payload === undefined || payload === null) return null;
  if (wire === 'netlink') return describeRules(payload as RuleRequest | RuleAnswer, plain);
  if (wire !== 'packet' && wire !== 'syscall') return null;
  const described =
    wire === 'packet'
      ? describePacket(payload as Packet, plain)
      : describeSyscall(payload as Syscall | SocketEvent, plain);
  // A program may begin a request with a call that belongs to none itself.
  const passage = ruleTraversalOf(simulator, exchange === 0 ? id : exchange);
  if (passage === undefined) return described;
  return passage.isRejected ? { ...described, rejection: passage } : { ...described, passage };
}
