/** What a page draws of the server: alerts with who is told of them, and when. */
import type { MetricsNotice, NoticeDelivery } from '../../../../../protocol/addons/metrics.ts';
import { type Alert, isResolved } from '../alerts/alert.ts';
import { type Group, notificationLogKey } from '../alerts/grouping.ts';
import { unmutedAlerts } from './dispatcher.ts';
import type { AlertmanagerState } from './types.ts';

const NOTICES_MAX = 100;

/** The first turn of a group that comes after an alert has. Turns follow each other by `group_interval`, so the next one tells of all before it. */
function notifiedAtMs({ dueAtMs, hasFlushed, route }: Group, startsAtMs: number): number {
  if (!hasFlushed) return dueAtMs;
  return dueAtMs - route.groupIntervalInMs * Math.floor((dueAtMs - startsAtMs) / route.groupIntervalInMs);
}

function deliveryOf({ config, told }: AlertmanagerState, group: Group, alert: Alert): NoticeDelivery {
  const { webhooks = [], others = [] } = config.receivers.get(group.route.receiver) ?? {};
  if (webhooks.length === 0) return others.length > 0 ? 'unsimulated' : 'none';
  const isAccepted = webhooks.some((_, i) =>
    told.get(notificationLogKey(group, i))?.firing.includes(alert.fingerprint),
  );
  return group.isFailing && !isAccepted ? 'failed' : 'webhook';
}

/** Alerts that fire, by group. Times are virtual microseconds. */
export function noticesOf(state: AlertmanagerState, atUs: number): readonly MetricsNotice[] {
  const nowMs = state.epochMs + Math.floor(atUs / 1000);
  const usOf = (ms: number) => (ms - state.epochMs) * 1000;
  const notices: MetricsNotice[] = [];
  for (const group of state.groups.values()) {
    const { route } = group;
    const active = [...group.alerts.values()].filter((alert) => !isResolved(alert, nowMs));
    const heard = new Set(unmutedAlerts(state, active, nowMs));
    for (const alert of active) {
      if (notices.length === NOTICES_MAX) return notices;
      notices.push({
        labels: alert.labels,
        receiver: route.receiver,
        delivery: deliveryOf(state, group, alert),
        isMuted: !heard.has(alert),
        startsAtUs: usOf(alert.startsAtMs),
        toldAtUs: usOf(notifiedAtMs(group, alert.startsAtMs)),
        groupWaitInUs: route.groupWaitInMs * 1000,
      });
    }
  }
  return notices;
}
