/**
 * Flushes alert groups: decides which receiver is notified of what, and retries failed notifications. Models
 * dispatch/dispatch.go and notify/notify.go.
 */
import { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import type { Context } from '../../../../sim/part.ts';
import { nowMsOf, printSlogLine } from '../../../../os/slog.ts';
import { callWeb, type WebResult } from '../../../../os/net/web-client.ts';
import { type Alert, isResolved, mergeAlerts } from '../alerts/alert.ts';
import {
  type Group,
  groupKey,
  notificationLogKey,
  notificationReasonOf,
  routesFor,
  splitByResolved,
  type NotificationLogEntry,
  withAlert,
} from '../alerts/grouping.ts';
import { compareLabels } from '../alerts/labels.ts';
import { webhookMessage } from '../alerts/message.ts';
import { inhibitedBy, silencedBy } from '../alerts/muting.ts';
import type { Webhook } from '../config/config.ts';
import type { AlertmanagerOptions, AlertmanagerState, PendingNotification } from './types.ts';

export const FLUSH_TIMER = 'turn/';
export const RETRY_TIMER = 'retry/';
const FIRST_PAUSE_IN_US = 500_000;
const LONGEST_PAUSE_IN_US = 60_000_000;
const URL = /^(https?):\/\/([^/?]+)(.*)$/;

function arm({ key, dueAtMs }: Group, context: Context): void {
  const afterInUs = Math.max(0, dueAtMs - nowMsOf(context)) * 1000;
  context.timer({ name: FLUSH_TIMER + key, afterInUs, periodic: true, background: true });
}

/** Somebody says that an alert fires, or that it is over. */
export function receiveAlert(state: AlertmanagerState, fresh: Alert, context: Context): AlertmanagerState {
  const nowMs = nowMsOf(context);
  const old = state.alerts.get(fresh.fingerprint);
  const alert = old === undefined ? fresh : mergeAlerts(old, fresh, nowMs);
  let { groups } = state;
  for (const route of routesFor(state.config.route, alert.labels)) {
    const key = groupKey(route, alert.labels);
    const before = groups.get(key);
    const group = withAlert(before, route, alert, nowMs);
    if (group.dueAtMs !== before?.dueAtMs) arm(group, context);
    groups = groups.with(key, group);
  }
  return { ...state, groups, alerts: state.alerts.with(alert.fingerprint, alert) };
}

/** Other routes are in force: all alerts are put into groups anew. Who was told what is still known. */
export function redispatch(state: AlertmanagerState, context: Context): AlertmanagerState {
  for (const key of state.groups.keys()) context.cancel(FLUSH_TIMER + key);
  let next: AlertmanagerState = { ...state, groups: SortedMap.empty() };
  for (const alert of state.alerts.values()) next = receiveAlert(next, alert, context);
  return next;
}

/** Alerts that are over are forgotten once that was said, unless they have come back meanwhile. */
function forget(
  state: AlertmanagerState,
  key: string,
  said: readonly Alert[],
  nowMs: number,
): AlertmanagerState {
  const group = state.groups.get(key);
  if (group === undefined) return state;
  const kept = new Map(group.alerts);
  let { alerts } = state;
  for (const alert of said) {
    if (!isResolved(alert, nowMs) || kept.get(alert.fingerprint) !== alert) continue;
    kept.delete(alert.fingerprint);
    if (alerts.get(alert.fingerprint) === alert) alerts = alerts.without(alert.fingerprint);
  }
  const groups =
    kept.size === 0 ? state.groups.without(key) : state.groups.with(key, { ...group, alerts: kept });
  return { ...state, alerts, groups };
}

function post(
  { place }: AlertmanagerOptions,
  state: AlertmanagerState,
  id: string,
  { url, body }: PendingNotification,
  context: Context,
): { readonly state: AlertmanagerState; readonly result: WebResult | null } {
  const [, scheme = 'http', host = '', path = ''] = URL.exec(url) ?? [];
  const { client, result } = callWeb(
    state.web,
    place,
    {
      id,
      to: host.includes(':') ? host : `${host}:${scheme === 'https' ? 443 : 80}`,
      timeoutInUs: 10_000_000,
      request: {
        method: 'POST',
        host,
        path: path === '' ? '/' : path,
        headers: [
          ['User-Agent', 'Alertmanager/0.34.0'],
          ['Content-Type', 'application/json'],
          ['Connection', 'close'],
        ],
        body,
        isTls: scheme === 'https',
      },
    },
    context,
  );
  return { state: { ...state, web: client }, result };
}

function send(
  options: AlertmanagerOptions,
  state: AlertmanagerState,
  sending: PendingNotification,
  context: Context,
): AlertmanagerState {
  const { messages } = state;
  const id = `message/${messages.sent}`;
  const next = {
    ...state,
    sendings: state.sendings.with(id, sending),
    messages: { ...messages, sent: messages.sent + 1 },
  };
  const posted = post(options, next, id, sending, context);
  return posted.result === null
    ? posted.state
    : onWebhookResponse(options, posted.state, posted.result, context);
}

function withAttempt(state: AlertmanagerState, key: string, isFailing: boolean): AlertmanagerState {
  const group = state.groups.get(key);
  return group ? { ...state, groups: state.groups.with(key, { ...group, isFailing }) } : state;
}

/** A webhook has answered, or could not be reached. */
export function onWebhookResponse(
  options: AlertmanagerOptions,
  before: AlertmanagerState,
  { id, reply }: WebResult,
  context: Context,
): AlertmanagerState {
  const sending = before.sendings.get(id);
  if (sending === undefined) return before;
  const nowMs = nowMsOf(context);
  const code = 'response' in reply ? reply.response.code : 0;
  const { group, receiver, told, alerts, url, tries, untilMs } = sending;
  const isAccepted = code >= 200 && code < 300;
  const state = withAttempt(before, group, !isAccepted);
  const done = { ...state, sendings: state.sendings.without(id) };
  if (isAccepted) {
    const noted = { ...done, told: done.told.with(receiver, told) };
    const isLast = [...noted.sendings.values()].every((other) => other.group !== group);
    return isLast ? forget(noted, group, alerts, nowMs) : noted;
  }
  const why =
    'error' in reply
      ? `Post ${JSON.stringify(url)}: ${reply.error}`
      : `unexpected status code ${code}: ${url}`;
  const pauseInUs = Math.min(LONGEST_PAUSE_IN_US, FIRST_PAUSE_IN_US * 1.5 ** tries);
  const isWorthIt = code === 0 || code >= 500;
  if (isWorthIt && nowMs + pauseInUs / 1000 < untilMs) {
    context.timer({
      name: RETRY_TIMER + id,
      afterInUs: Math.round(pauseInUs),
      periodic: true,
      background: true,
    });
    return { ...state, sendings: state.sendings.with(id, { ...sending, tries: tries + 1 }) };
  }
  const [integration = ''] = receiver.split(' ');
  const cause = isWorthIt ? '' : 'due to unrecoverable error ';
  const err = `${integration}: notify retry canceled ${cause}after ${tries + 1} attempts: ${why}`;
  printSlogLine(
    options.place,
    'ERROR',
    'dispatch.go:589',
    'Notify for alerts failed',
    { component: 'dispatcher', aggrGroup: group, err },
    context,
  );
  return { ...done, messages: { ...state.messages, failed: state.messages.failed + 1 } };
}

export function retryNotification(
  options: AlertmanagerOptions,
  state: AlertmanagerState,
  id: string,
  context: Context,
): AlertmanagerState {
  const sending = state.sendings.get(id);
  if (sending === undefined) return state;
  const posted = post(options, state, id, sending, context);
  return posted.result === null
    ? posted.state
    : onWebhookResponse(options, posted.state, posted.result, context);
}

/** Alerts that neither a silence nor a greater alert holds back. */
export function unmutedAlerts(
  { config, alerts, silences }: AlertmanagerState,
  some: readonly Alert[],
  nowMs: number,
) {
  return some.filter(
    ({ labels }) =>
      inhibitedBy(labels, config.inhibitRules, alerts.values(), nowMs).length === 0 &&
      silencedBy(labels, silences.values(), nowMs).length === 0,
  );
}

/** What a webhook is due. Without a message there is only something to remember: it does not want to hear what is over. */
interface Due {
  readonly receiver: string;
  readonly told: NotificationLogEntry;
  readonly sending?: PendingNotification;
}

function dueFor(
  { externalUrl }: AlertmanagerOptions,
  state: AlertmanagerState,
  group: Group,
  heard: readonly Alert[],
  webhook: Webhook,
  index: number,
  nowMs: number,
): Due | undefined {
  const { key, route } = group;
  const receiver = notificationLogKey(group, index);
  const told = { ...splitByResolved(heard, nowMs), atMs: nowMs };
  const last = state.told.get(receiver);
  const reason = notificationReasonOf(last, told, webhook.sendsResolved, route.repeatIntervalInMs, nowMs);
  if (reason === undefined) return undefined;
  const said = webhook.sendsResolved ? heard : heard.filter((alert) => !isResolved(alert, nowMs));
  if (said.length === 0) return { receiver, told };
  const sending: PendingNotification = {
    group: key,
    receiver,
    url: webhook.url,
    body: webhookMessage(group, said, webhook, { externalUrl, reason }, nowMs),
    told,
    alerts: [...group.alerts.values()],
    tries: 0,
    untilMs: nowMs + route.groupIntervalInMs,
  };
  return { receiver, told, sending };
}

/** A group's turn: its receivers hear what is new. */
export function flushGroup(
  options: AlertmanagerOptions,
  before: AlertmanagerState,
  key: string,
  context: Context,
): AlertmanagerState {
  const group = before.groups.get(key);
  if (group === undefined) return before;
  const nowMs = nowMsOf(context);
  const next = { ...group, hasFlushed: true, dueAtMs: nowMs + group.route.groupIntervalInMs };
  arm(next, context);
  let state: AlertmanagerState = { ...before, groups: before.groups.with(key, next) };
  const all = [...group.alerts.values()].sort((a, b) => compareLabels(a.labels, b.labels));
  const heard = unmutedAlerts(state, all, nowMs);
  const webhooks = state.config.receivers.get(group.route.receiver)?.webhooks ?? [];
  const due = (heard.length === 0 ? [] : webhooks).map((webhook, i) =>
    dueFor(options, state, group, heard, webhook, i, nowMs),
  );
  let isSaid = false;
  for (const each of due) {
    if (each === undefined) continue;
    const { receiver, told, sending } = each;
    isSaid ||= sending !== undefined;
    state =
      sending === undefined
        ? { ...state, told: state.told.with(receiver, told) }
        : send(options, state, sending, context);
  }
  return isSaid ? state : forget(state, key, all, nowMs);
}
