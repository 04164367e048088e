/** What a message is, for caches and logs. Models plugin/pkg/response. */
import type { DnsMessage } from '../../../wires/dns.ts';
import type { AnswerClass } from './config.ts';

export type MessageKind =
  'answer' | 'name-error' | 'no-data' | 'server-error' | 'delegation' | 'meta' | 'other';

const NOTIFY = 4;
const UPDATE = 5;
const TRANSFERS = ['AXFR', 'IXFR'];

/** What a message without records in its answer section is. */
function emptyKind({ rcode, authorities }: DnsMessage): MessageKind {
  const holds = (type: string) => authorities.some((record) => record.type === type);
  if (rcode === 'NOERROR') return holds('SOA') ? 'no-data' : holds('NS') ? 'delegation' : 'answer';
  if (rcode === 'NXDOMAIN' && holds('SOA')) return 'name-error';
  return rcode === 'SERVFAIL' || rcode === 'NOTIMP' ? 'server-error' : 'other';
}

export function kindOf(message: DnsMessage | undefined): MessageKind {
  if (message === undefined) return 'other';
  const { opcode, rcode, questions, answers } = message;
  if (opcode === NOTIFY || opcode === UPDATE || TRANSFERS.includes(questions[0]?.type ?? '')) return 'meta';
  return answers.length > 0 && rcode === 'NOERROR' ? 'answer' : emptyKind(message);
}

export function classOf(kind: MessageKind): AnswerClass {
  if (kind === 'answer' || kind === 'delegation') return 'success';
  return kind === 'name-error' || kind === 'no-data' ? 'denial' : 'error';
}
