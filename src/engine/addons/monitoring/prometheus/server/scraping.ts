/** Asks a target when its time has come, and takes in what it says. Models the scrape loop of scrape/scrape.go. */
import type { ScrapedCounter } from '../../../../../protocol/addons/metrics.ts';
import { valueOf } from '../labels.ts';
import type { Context } from '../../../../sim/part.ts';
import type { ClientEvent } from '../../../../client-go/client.ts';
import { callWeb, type WebReply, type WebResult } from '../../../../os/net/web-client.ts';
import type { HttpResponse } from '../../../../wires/http.ts';
import { quote } from '../../../../../base/go/quote.ts';
import { type ScrapeReply, takeScrape } from '../scrape/scrape.ts';
import { requestOf, type Target, timingOf } from '../scrape/target.ts';
import { askComponent, componentAt, userAgent } from './components.ts';
import { SCRAPE_TIMER } from './scrape-manager.ts';
import { nowMsOf } from '../../../../os/slog.ts';
import type { PrometheusOptions, PrometheusState } from './types.ts';

const STATUS_TEXTS: Readonly<Record<number, string>> = {
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};
function replyOf({ url }: Target, reply: WebReply): ScrapeReply {
  if ('error' in reply) return { error: `Get ${quote(url)}: ${reply.error}` };
  const { code, headers, body } = reply.response;
  const contentType = headers.find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? '';
  return { status: code, reason: STATUS_TEXTS[code] ?? '', contentType, body };
}

function counterIn(body: string): ScrapedCounter | undefined {
  const samples = [...body.matchAll(/^(\w+_total)(?:\{.*\})? (\d+)$/gm)];
  const name = samples[0]?.[1];
  const value = samples.reduce((sum, [, own, text]) => sum + (own === name ? Number(text) : 0), 0);
  return name === undefined ? undefined : { name, value };
}

function take(
  state: PrometheusState,
  key: string,
  reply: (target: Target) => ScrapeReply,
  startedAtUs: number,
  context: Context,
): PrometheusState {
  const active = state.targets.get(key);
  if (active === undefined) return state;
  const { target } = active;
  const durationInS = (context.nowUs - startedAtUs) / 1_000_000;
  const startedAtMs = Math.floor(nowMsOf(context) - durationInS * 1000);
  const answer = reply(target);
  const {
    store,
    memory,
    error = '',
  } = takeScrape(state.store, target, active.memory, answer, startedAtMs, durationInS);
  const health = error === '' ? 'up' : 'down';
  const counter =
    'body' in answer && valueOf(target.labels, 'namespace') === 'default' && counterIn(answer.body);
  const next = {
    target,
    memory,
    health,
    error,
    scrapedAtMs: startedAtMs,
    durationInS,
    ...(counter && { counter }),
  } as const;
  return { ...state, store, targets: state.targets.with(key, next) };
}

/** A call of the web client has ended. */
export function onScraped(state: PrometheusState, { id, reply, startedAtUs }: WebResult, context: Context) {
  const key = id.slice(SCRAPE_TIMER.length);
  return take(state, key, (target) => replyOf(target, reply), startedAtUs, context);
}

function componentReply({ url }: Target, event: Exclude<ClientEvent, { kind: 'reset' }>): ScrapeReply {
  if (event.kind !== 'answer') {
    const why = event.kind === 'timeout' ? 'context deadline exceeded' : 'connect: connection refused';
    return { error: `Get ${quote(url)}: ${why}` };
  }
  const { code, contentType, body }: HttpResponse = event.response;
  return {
    status: code,
    reason: STATUS_TEXTS[code] ?? '',
    contentType,
    body: typeof body === 'string' ? body : JSON.stringify(body),
  };
}

/** A component has answered, or its connection broke. */
export function onComponent(state: PrometheusState, event: ClientEvent, context: Context): PrometheusState {
  const lost = event.kind === 'reset' ? event.lost : [event];
  return lost.reduce((before, { id, purpose }) => {
    const { key, startedAtUs } = purpose as unknown as { readonly key: string; readonly startedAtUs: number };
    const said = event.kind === 'reset' ? ({ kind: 'refused', id, purpose } as const) : event;
    return take(before, key, (target) => componentReply(target, said), startedAtUs, context);
  }, state);
}

/** Sends the request on its way; what cannot be sent is answered at once. */
function ask(
  options: PrometheusOptions,
  state: PrometheusState,
  key: string,
  target: Target,
  context: Context,
): PrometheusState {
  const asked = requestOf(target);
  if ('error' in asked) return take(state, key, () => asked, context.nowUs, context);
  const { address, method, uri, headers } = asked;
  const timeoutInUs = timingOf(target).timeoutInMs * 1000;
  const part = componentAt(options, address);
  if (part !== undefined)
    return {
      ...state,
      components: askComponent(options, state.components, part, asked, key, timeoutInUs, context),
    };
  const request = {
    method,
    host: address,
    path: uri,
    headers: [['User-Agent', userAgent], ...Object.entries(headers), ['Connection', 'close']],
    body: '',
  } as const;
  const call = { id: SCRAPE_TIMER + key, to: address, timeoutInUs, request };
  const { client, result } = callWeb(state.web, options.place, call, context);
  const next = { ...state, web: client };
  return result === null ? next : onScraped(next, result, context);
}

export function scrape(
  options: PrometheusOptions,
  state: PrometheusState,
  key: string,
  context: Context,
): PrometheusState {
  const active = state.targets.get(key);
  if (active === undefined) return state;
  const next = ask(options, state, key, active.target, context);
  // Behind the request, so that its time-out comes first when both fall together.
  context.timer({
    name: SCRAPE_TIMER + key,
    afterInUs: timingOf(active.target).intervalInMs * 1000,
    periodic: true,
    background: true,
  });
  return next;
}
