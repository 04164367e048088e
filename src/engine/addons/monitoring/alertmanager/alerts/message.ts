/** What a webhook gets. Models notify/webhook/webhook.go and template/template.go (Data). */
import { formatSeconds } from '../../../../../kube/notation/time.ts';
import type { Webhook } from '../config/config.ts';
import { type Alert, isResolved } from './alert.ts';
import type { Group } from './grouping.ts';
import type { Labels } from './labels.ts';

export const NO_TIME = '0001-01-01T00:00:00Z';

/** RFC 3339, with a fraction where there is one. */
export function timeText(atMs: number): string {
  const seconds = Math.floor(atMs / 1000);
  const part = Math.floor(atMs - seconds * 1000);
  const text = formatSeconds(seconds);
  return part === 0 ? text : text.replace('Z', `.${String(part).padStart(3, '0').replace(/0+$/, '')}Z`);
}

/** What all of them have. */
function common(all: readonly Labels[]): Labels {
  const [first = {}, ...others] = all;
  return Object.fromEntries(
    Object.entries(first).filter(([name, value]) => others.every((each) => each[name] === value)),
  );
}

export function webhookMessage(
  { key, labels, route }: Group,
  alerts: readonly Alert[],
  { maxAlerts }: Webhook,
  { externalUrl, reason }: { readonly externalUrl: string; readonly reason: string },
  nowMs: number,
): string {
  const shown = maxAlerts > 0 ? alerts.slice(0, maxAlerts) : alerts;
  return JSON.stringify({
    receiver: route.receiver,
    status: alerts.some((alert) => !isResolved(alert, nowMs)) ? 'firing' : 'resolved',
    alerts: shown.map((alert) => ({
      status: isResolved(alert, nowMs) ? 'resolved' : 'firing',
      labels: alert.labels,
      annotations: alert.annotations,
      startsAt: timeText(alert.startsAtMs),
      endsAt: isResolved(alert, nowMs) ? timeText(alert.endsAtMs) : NO_TIME,
      generatorURL: alert.generatorUrl,
      fingerprint: alert.fingerprint,
    })),
    notification_reason: reason,
    groupLabels: labels,
    commonLabels: common(shown.map((alert) => alert.labels)),
    commonAnnotations: common(shown.map(({ annotations }) => annotations)),
    routeLabels: {},
    externalURL: externalUrl,
    version: '4',
    groupKey: key,
    truncatedAlerts: alerts.length - shown.length,
  });
}
