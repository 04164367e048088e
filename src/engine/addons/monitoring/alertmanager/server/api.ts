/** Alertmanager's port: /api/v2 and its health. Models api/v2/api.go. */
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';
import { parseTimeUs } from '../../../../../kube/notation/time.ts';
import type { Context } from '../../../../sim/part.ts';
import { METRICS_TYPE, metricsText } from '../../../../os/metrics.ts';
import { nowMsOf } from '../../../../os/slog.ts';
import type { WebRequest, WebResponse } from '../../../../wires/web.ts';
import { type Alert, alertOf, isResolved, type PostedAlert } from '../alerts/alert.ts';
import { routesFor } from '../alerts/grouping.ts';
import type { Labels } from '../alerts/labels.ts';
import { type Matcher, matcherProblem } from '../alerts/matcher.ts';
import { timeText } from '../alerts/message.ts';
import { inhibitedBy, type Silence, silencedBy, stateOfSilence } from '../alerts/muting.ts';
import { ownMetrics } from './own-metrics.ts';
import { receiveAlert } from './dispatcher.ts';
import type { AlertmanagerState } from './types.ts';

interface Answered {
  readonly state: AlertmanagerState;
  readonly response: WebResponse;
}

class BadRequest extends Error {}

const responseOf = (code: number, body: string, type = 'text/plain; charset=utf-8'): WebResponse => ({
  code,
  headers: [['Content-Type', type]],
  body,
});
const json = (body: unknown, code = 200) => responseOf(code, `${JSON.stringify(body)}\n`, 'application/json');

function parsed(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    throw new BadRequest('parsing body failed, because unexpected token');
  }
}

function textsOf(value: unknown): Labels {
  const entries = Object.entries(isObject(value) ? value : {});
  return Object.fromEntries(entries.map(([name, text]) => [name, String(text)]));
}

/** Undefined where nothing is said, or the zero of Go's times. */
function timeOf(value: unknown): number | undefined {
  if (typeof value !== 'string' || value === '' || value.startsWith('0001-')) return undefined;
  const atUs = parseTimeUs(value);
  if (atUs === undefined) throw new BadRequest(`parsing time ${JSON.stringify(value)}: cannot parse`);
  return atUs / 1000;
}

function postedOf(value: unknown): PostedAlert {
  const fields: JsonObject = isObject(value) ? value : {};
  const labels = textsOf(fields['labels']);
  if (Object.values(labels).every((text) => text === ''))
    throw new BadRequest('at least one label pair required');
  const startsAtMs = timeOf(fields['startsAt']);
  const endsAtMs = timeOf(fields['endsAt']);
  if (startsAtMs !== undefined && endsAtMs !== undefined && endsAtMs < startsAtMs)
    throw new BadRequest('start time must be before end time');
  return {
    labels,
    annotations: textsOf(fields['annotations']),
    ...(startsAtMs === undefined ? {} : { startsAtMs }),
    ...(endsAtMs === undefined ? {} : { endsAtMs }),
    generatorURL: String(fields['generatorURL'] ?? ''),
  };
}

function postAlerts(before: AlertmanagerState, body: string, context: Context): Answered {
  const all = parsed(body);
  if (!Array.isArray(all)) throw new BadRequest('parsing alerts body failed: expected a list');
  const { resolveTimeoutInMs } = before.config;
  const alerts = all.map((each) => alertOf(postedOf(each), resolveTimeoutInMs, nowMsOf(context)));
  const state = alerts.reduce((next, alert) => receiveAlert(next, alert, context), before);
  return { state, response: responseOf(200, '') };
}

function alertJson({ config, alerts, silences }: AlertmanagerState, alert: Alert, nowMs: number) {
  const { labels, annotations, fingerprint, startsAtMs, endsAtMs, updatedAtMs, generatorUrl } = alert;
  const inhibited = inhibitedBy(labels, config.inhibitRules, alerts.values(), nowMs);
  const silenced = silencedBy(labels, silences.values(), nowMs);
  return {
    annotations,
    endsAt: timeText(endsAtMs),
    fingerprint,
    receivers: routesFor(config.route, labels).map(({ receiver }) => ({ name: receiver })),
    startsAt: timeText(startsAtMs),
    status: {
      inhibitedBy: inhibited,
      silencedBy: silenced,
      state: inhibited.length + silenced.length > 0 ? 'suppressed' : 'active',
    },
    updatedAt: timeText(updatedAtMs),
    generatorURL: generatorUrl,
    labels,
  };
}

function silenceJson(silence: Silence, nowMs: number) {
  const { id, matchers, startsAtMs, endsAtMs, updatedAtMs, createdBy, comment } = silence;
  return {
    id,
    status: { state: stateOfSilence(silence, nowMs) },
    updatedAt: timeText(updatedAtMs),
    comment,
    createdBy,
    endsAt: timeText(endsAtMs),
    matchers,
    startsAt: timeText(startsAtMs),
  };
}

function matcherOf(value: unknown): Matcher {
  const fields: JsonObject = isObject(value) ? value : {};
  const matcher = {
    name: String(fields['name'] ?? ''),
    value: String(fields['value'] ?? ''),
    isRegex: fields['isRegex'] === true,
    isEqual: fields['isEqual'] !== false,
  };
  const problem = matcherProblem(matcher);
  if (problem !== '') throw new BadRequest(`invalid label matcher: ${problem}`);
  return matcher;
}

/** `3f0c…-…`: drawn from the part's own stream, so that a seed gives the same again. */
function newId({ random }: Context): string {
  const digits = Array.from({ length: 32 }, () => Math.floor(random.next() * 16).toString(16)).join('');
  return digits.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*$/, '$1-$2-4$3-a$4-$5');
}

function postSilence(state: AlertmanagerState, body: string, context: Context): Answered {
  const value = parsed(body);
  const fields: JsonObject = isObject(value) ? value : {};
  const nowMs = nowMsOf(context);
  const matchers = Array.isArray(fields['matchers']) ? fields['matchers'].map(matcherOf) : [];
  if (matchers.length === 0) throw new BadRequest('invalid silence: at least one matcher required');
  const startsAtMs = Math.max(nowMs, timeOf(fields['startsAt']) ?? nowMs);
  const endsAtMs = timeOf(fields['endsAt']) ?? 0;
  if (endsAtMs <= nowMs) throw new BadRequest('Failed to create silence: end time must not be in the past');
  if (endsAtMs < startsAtMs)
    throw new BadRequest('Failed to create silence: start time must be before end time');
  const given = typeof fields['id'] === 'string' ? fields['id'] : '';
  const id = state.silences.has(given) ? given : newId(context);
  const silence = {
    id,
    matchers,
    startsAtMs,
    endsAtMs,
    updatedAtMs: nowMs,
    createdBy: String(fields['createdBy'] ?? ''),
    comment: String(fields['comment'] ?? ''),
  };
  return {
    state: { ...state, silences: state.silences.with(id, silence) },
    response: json({ silenceID: id }),
  };
}

function onSilence(state: AlertmanagerState, method: string, id: string, nowMs: number): Answered {
  const silence = state.silences.get(id);
  if (silence === undefined) return { state, response: responseOf(404, '') };
  if (method !== 'DELETE') return { state, response: json(silenceJson(silence, nowMs)) };
  const ended = { ...silence, endsAtMs: Math.min(silence.endsAtMs, nowMs), updatedAtMs: nowMs };
  return { state: { ...state, silences: state.silences.with(id, ended) }, response: responseOf(200, '') };
}

function read(state: AlertmanagerState, path: string, nowMs: number): WebResponse {
  const active = (all: Iterable<Alert>) =>
    [...all].filter((alert) => !isResolved(alert, nowMs)).map((alert) => alertJson(state, alert, nowMs));
  switch (path) {
    case '/-/healthy':
    case '/-/ready':
      return responseOf(200, 'OK');
    case '/metrics':
      return responseOf(200, metricsText(ownMetrics(state, nowMs)), METRICS_TYPE);
    case '/api/v2/alerts':
      return json(active(state.alerts.values()));
    case '/api/v2/alerts/groups':
      return json(
        Array.from(state.groups.values(), ({ labels, route, alerts }) => ({
          alerts: active(alerts.values()),
          labels,
          receiver: { name: route.receiver },
        })).filter(({ alerts }) => alerts.length > 0),
      );
    case '/api/v2/silences':
      return json(Array.from(state.silences.values(), (silence) => silenceJson(silence, nowMs)));
    case '/api/v2/receivers':
      return json(Array.from(state.config.receivers.keys(), (name) => ({ name })));
    default:
      return responseOf(404, '404 page not found\n');
  }
}

export function handleApiRequest(
  state: AlertmanagerState,
  { method, path: uri, body }: WebRequest,
  context: Context,
): Answered {
  const path = uri.replace(/\?.*$/, '');
  const nowMs = nowMsOf(context);
  try {
    if (method === 'POST' && path === '/api/v2/alerts') return postAlerts(state, body, context);
    if (method === 'POST' && path === '/api/v2/silences') return postSilence(state, body, context);
    const id = /^\/api\/v2\/silence\/([^/]+)$/.exec(path)?.[1];
    if (id !== undefined) return onSilence(state, method, id, nowMs);
  } catch (error) {
    if (error instanceof BadRequest) return { state, response: json(error.message, 400) };
    throw error;
  }
  return { state, response: read(state, path, nowMs) };
}
