/** CoreDNS's view state. */
import type { AnsweredQuestion } from '../../../../protocol/addons/dns.ts';
import type { ViewState, ViewStateRow, Status } from '../../../../protocol/view-state.ts';
import type { Text } from '../../../../protocol/text.ts';
import { cacheHits } from './queries.ts';
import type { CorednsOptions, CorednsState, Phase } from './state.ts';

const STATUS: Readonly<Record<Phase, Status>> = {
  starting: 'pending',
  serving: 'ready',
  lameduck: 'terminating',
  ended: 'failed',
};
const SHOWN_MAX = 3;

/** `10.96.0.7`, `NXDOMAIN`, with a word for what came out of the cache. */
function answerText({ rcode, answers, isFromCache }: AnsweredQuestion): string {
  const shown = answers.slice(0, SHOWN_MAX).join(', ');
  const more = answers.length > SHOWN_MAX ? ` +${answers.length - SHOWN_MAX}` : '';
  return `${answers.length === 0 ? rcode : shown + more}${isFromCache ? ' (cache)' : ''}`;
}

/** The last questions with their answers, each question once. */
function questionRows(answered: readonly AnsweredQuestion[]): readonly ViewStateRow[] {
  const rows = new Map<string, ViewStateRow>();
  for (const each of answered) {
    const name = `${each.type} ${each.name}`;
    if (!rows.has(name)) rows.set(name, { name, value: answerText(each) });
  }
  return [...rows.values()];
}

function waitingFor({ phase, server }: CorednsState): Text | null {
  const isBlind = phase === 'starting' || (phase === 'serving' && !server.hasSynced);
  return isBlind ? { code: 'waiting.apiserver' } : null;
}

/** CoreDNS as the page sees it. */
export function corednsViewState({ id, kind, machine }: CorednsOptions, state: CorednsState): ViewState {
  const { server, answered, phase, failure } = state;
  const total = (name: string) =>
    server.counters.range(`${name}{`, `${name}{~`).reduce((sum, [, value]) => sum + value, 0);
  const isBlind = phase === 'serving' && !server.hasSynced;
  const rows: readonly ViewStateRow[] = [
    { name: 'dnsQuestions', value: String(total('coredns_dns_requests_total')) },
    { name: 'dnsCacheHits', value: String(cacheHits(server)) },
    { name: 'dnsForwarded', value: String(server.forwarded) },
    ...(failure === '' ? [] : [{ name: 'dnsFailure', value: failure }]),
    ...questionRows(answered),
  ];
  return {
    id,
    kind,
    title: 'CoreDNS',
    place: machine,
    status: isBlind ? 'warning' : STATUS[phase],
    waitingFor: waitingFor(state),
    badges: [],
    gauges: [],
    rows,
    charts: [],
    timers: [],
    detail: { kind: 'coredns', answered },
  };
}
