/** log: one line a question. Models plugin/log/log.go and plugin/pkg/replacer. */
import { isWithin } from '../../../../../kube/resolver/domain-name.ts';
import { messageSize } from '../../../../wires/dns-size.ts';
import type { DnsMessage } from '../../../../wires/dns.ts';
import type { LogConfig } from '../config.ts';
import { classOf, kindOf } from '../message-kind.ts';
import { maxReplySize } from '../reply.ts';
import type { Next, Outcome, Run } from '../run.ts';
import type { DnsRequest } from '../types.ts';

function flagsOf(message: DnsMessage): string {
  const flags: readonly (readonly [string, boolean])[] = [
    ['qr', message.isResponse],
    ['aa', message.isAuthoritative],
    ['tc', message.isTruncated],
    ['rd', message.isRecursionDesired],
    ['ra', message.isRecursionAvailable],
    ['ad', message.isAuthenticData],
    ['cd', message.isCheckingDisabled],
  ];
  return flags.flatMap(([name, isSet]) => (isSet ? [name] : [])).join(',');
}

const bracketed = (ip: string) => (ip.includes(':') ? `[${ip}]` : ip);

/** What the placeholders of a format stand for. */
function valuesOf(
  request: DnsRequest,
  reply: DnsMessage | undefined,
  nowUs: number,
): Readonly<Record<string, string>> {
  const { message, transport, client } = request;
  const [question] = message.questions;
  return {
    '{type}': question?.type ?? '',
    '{name}': question?.name.toLowerCase() ?? '.',
    '{class}': question?.class ?? '',
    '{proto}': transport,
    '{size}': String(messageSize(message)),
    '{remote}': bracketed(client.ip),
    '{port}': String(client.port),
    '{>id}': String(message.id),
    '{>opcode}': String(message.opcode),
    '{>do}': String(message.edns?.isDnssecOk ?? false),
    '{>bufsize}': String(maxReplySize(request)),
    '{rcode}': reply?.rcode ?? '-',
    '{rsize}': String(reply === undefined ? 0 : messageSize({ ...reply, isCompressed: false })),
    '{>rflags}': reply === undefined ? '-' : flagsOf(reply),
    '{duration}': `${(nowUs - request.receivedAtUs) / 1_000_000}s`,
  };
}

export function serveLog({ rules }: LogConfig, request: DnsRequest, next: Next, run: Run): Outcome {
  const outcome = next(request);
  const name = request.message.questions[0]?.name ?? '.';
  const rule = rules.find(({ zone }) => isWithin(name, zone));
  if (rule === undefined) return outcome;
  const reply = outcome.kind === 'written' ? outcome.message : undefined;
  if (rule.classes.includes('all') || rule.classes.includes(classOf(kindOf(reply)))) {
    const values = valuesOf(request, reply, run.nowUs);
    // Metadata of other plugins, `{/…}`, is never there.
    const line = rule.format.replace(/\{[^{}]*\}/g, (label) =>
      label.startsWith('{/') ? '-' : (values[label] ?? label),
    );
    run.logs.push(`[INFO] ${line}`);
  }
  return outcome;
}
