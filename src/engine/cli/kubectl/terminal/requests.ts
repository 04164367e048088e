/** Sends and cancels a job's requests to the API server. */
import { STDIN_END_HEADER, STREAM_OUTPUT_HEADER } from '../../../../protocol/external-client.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import { type HttpMessage, type HttpRequest, uriOf } from '../../../wires/http.ts';
import type { CommandRequest, KubectlConfig, Yield } from '../types.ts';
import { requestLogLines } from '../verbose.ts';
import { type Draft, putJob, type TerminalTimer } from './draft.ts';
import { emitLine } from './output.ts';
import { requestReportOf } from './program-log.ts';
import type { Job, Pending } from './state.ts';

const VERSION = 'v1.36.3';
/** kubectl starts and reads its configuration before it sends anything. */
export const STARTUP_IN_US = 38_000;
const BETWEEN_IN_US = 900;
/** The TLS handshake timeout of Go's net/http. */
const HANDSHAKE_TIMEOUT_IN_US = 10_000_000;

export function apiserverFor({ server }: CommandRequest, { apiserver, contexts }: KubectlConfig): PartId {
  return contexts?.find((context) => context.server === server)?.apiserver ?? apiserver;
}

function headersOf({
  impersonation = [],
  stdin,
  closesStdin,
  streams,
}: CommandRequest): Pick<HttpRequest, 'headers'> {
  const headers = [...impersonation];
  if (stdin !== undefined) headers.push(['stdin', stdin]);
  if (closesStdin) headers.push([STDIN_END_HEADER, 'true']);
  if (streams) headers.push([STREAM_OUTPUT_HEADER, 'true']);
  return headers.length === 0 ? {} : { headers };
}

function requestOf(id: number, ask: CommandRequest, config: KubectlConfig): HttpRequest {
  return {
    kind: 'request',
    id,
    method: ask.method,
    path: ask.path,
    query: ask.query ?? [],
    contentType: ask.body === undefined && !ask.text ? '' : (ask.contentType ?? 'application/json'),
    accept: ask.accept ?? 'application/json',
    userAgent: ask.userAgent ?? `kubectl/${VERSION}`,
    credential: ask.credential ?? config.user ?? 'kubernetes-admin',
    kubectlCommand: ask.userAgent === undefined ? `kubectl ${ask.command ?? ''}` : '',
    body: ask.body ?? null,
    ...(ask.text ? { text: ask.text } : {}),
    ...headersOf(ask),
  };
}

export function sendRequest(
  draft: Draft,
  job: Job,
  todo: Extract<Yield, { do: 'request' | 'follow' }>,
): void {
  const { config, context } = draft;
  const { ask } = todo;
  const id = draft.state.nextId;
  const body = requestOf(id, ask, config);
  const isFirst = job.answers.every(({ kind }) => kind === 'downloaded');
  const afterInUs = context.work(isFirst ? STARTUP_IN_US : BETWEEN_IN_US);
  const exchange = context.send({
    to: apiserverFor(ask, config),
    wire: 'http',
    verb: ask.method,
    label: uriOf(body),
    body: { ...body, programs: requestReportOf(draft, job) },
    role: 'request',
    afterInUs,
    ...(ask.subject ? { subject: ask.subject } : {}),
  });
  for (const line of requestLogLines(ask, body, context)) emitLine(draft, job, 'stderr', line);
  const setTimer = (kind: 'connect' | 'limit' | 'deadline', inUs: number) => {
    const data: TerminalTimer = { for: kind, job: job.id, request: id };
    context.timer({ name: `${kind} ${job.id}`, afterInUs: inUs, data });
  };
  if (isFirst) setTimer('connect', afterInUs + HANDSHAKE_TIMEOUT_IN_US);
  if (ask.timeoutInUs !== undefined) setTimer('deadline', afterInUs + ask.timeoutInUs);
  if (todo.do === 'follow' && todo.untilUs !== undefined)
    setTimer('limit', Math.max(0, todo.untilUs - context.nowUs));
  const follow = todo.do === 'follow' ? todo.follow : null;
  draft.state = { ...draft.state, nextId: id + 1 };
  putJob(draft, {
    ...job,
    pending: { id, exchange, ask, sentAtUs: context.nowUs + afterInUs, follow, opened: false },
  });
}

/** Takes back a request that never left, because there is no connection for it. */
export function withdrawRequest({ config, context }: Draft, { id, ask }: Pending): void {
  context.withdraw(apiserverFor(ask, config), (body) => (body as HttpMessage | null)?.id === id);
}

export function cancelRequest(draft: Draft, pending: Pending): void {
  const { id, ask, exchange, sentAtUs } = pending;
  const apiserver = apiserverFor(ask, draft.config);
  const silence = draft.context.silenceOf(apiserver);
  if (silence !== null && silence.sinceUs <= sentAtUs) return withdrawRequest(draft, pending);
  draft.context.send({
    to: apiserver,
    wire: 'http',
    verb: 'CANCEL',
    label: uriOf({ path: ask.path, query: ask.query ?? [] }),
    body: { kind: 'cancel', id },
    role: 'event',
    exchange,
  });
}
