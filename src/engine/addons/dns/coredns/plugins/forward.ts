/** forward: hands questions to other name servers. Models plugin/forward/forward.go. */
import { isSameName, isWithin } from '../../../../../kube/resolver/domain-name.ts';
import type { DnsMessage } from '../../../../wires/dns.ts';
import type { ForwardConfig } from '../config.ts';
import { replyTo } from '../reply.ts';
import type { Next, Outcome, Run } from '../run.ts';
import type { DnsRequest, UpstreamQuestion, UpstreamReply } from '../types.ts';

/** So long it goes on to the next server when one does not answer. */
const DEADLINE_IN_US = 5_000_000;

/** The next server to try: none twice before all have been. */
function pick({ servers, policy }: ForwardConfig, tried: readonly UpstreamReply[], run: Run): string {
  const round = tried.slice(tried.length - (tried.length % servers.length));
  const left = servers.filter((server) => !round.some(({ asked }) => asked.to === server));
  const turns = {
    sequential: 0,
    round_robin: run.server.forwarded,
    random: Math.floor(run.chance() * left.length),
  };
  return left[turns[policy] % left.length] as string;
}

/** Whether the question is for these servers at all. */
function isMeant({ from, except }: ForwardConfig, name: string): boolean {
  return isWithin(name, from) && (isSameName(name, from) || !except.some((zone) => isWithin(name, zone)));
}

/** Whether a message has the one question `name` and `type`. */
function asks({ questions }: DnsMessage, name: string, type: string): boolean {
  const [question] = questions;
  return question !== undefined && question.type === type && isSameName(question.name, name);
}

/** What is to be asked next, and over what; undefined when the last reply is one to go by. */
function nextQuestion(
  config: ForwardConfig,
  { message, transport }: DnsRequest,
  tried: readonly UpstreamReply[],
  run: Run,
): UpstreamQuestion | undefined {
  const last = tried.at(-1);
  if (last === undefined || typeof last.came === 'string') {
    const over = config.prefersUdp ? 'udp' : transport;
    return { to: pick(config, tried, run), transport: config.usesTcp ? 'tcp' : over, message };
  }
  const isCut = last.came.isTruncated && config.prefersUdp && last.asked.transport === 'udp';
  return isCut ? { to: last.asked.to, transport: 'tcp', message } : undefined;
}

export function serveForward(config: ForwardConfig, request: DnsRequest, next: Next, run: Run): Outcome {
  const { message, receivedAtUs } = request;
  const { name = '.', type = '' } = message.questions[0] ?? {};
  if (!isMeant(config, name)) return next(request);
  const { concurrentMax } = config;
  if (concurrentMax > 0 && run.replies.length === 0 && run.server.forwarding >= concurrentMax)
    return {
      kind: 'failed',
      rcode: 'REFUSED',
      error: `concurrent queries exceeded maximum ${concurrentMax}`,
    };
  const tried = run.replies.filter(
    ({ asked }) => config.servers.includes(asked.to) && asks(asked.message, name, type),
  );
  const came = tried.at(-1)?.came;
  if (typeof came === 'string' && run.nowUs - receivedAtUs >= DEADLINE_IN_US)
    return { kind: 'failed', rcode: 'SERVFAIL', error: came };
  const question = nextQuestion(config, request, tried, run);
  if (question !== undefined || typeof came !== 'object') {
    run.missing ??= question ?? null;
    return { kind: 'failed', rcode: 'SERVFAIL', error: null };
  }
  return {
    kind: 'written',
    message: asks(came, name, type) ? { ...came, id: message.id } : replyTo(message, 'FORMERR'),
  };
}
