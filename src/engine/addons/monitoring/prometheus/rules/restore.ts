/** After a restart: since when alerts were pending, from the series that remember it. Models RestoreForState of rules/group.go of Prometheus. */
import { keyOf, METRIC_NAME, withLabel } from '../labels.ts';
import type { Matcher } from '../store/matcher.ts';
import { select, type Store } from '../store/store.ts';
import type { Alert } from './alerting.ts';
import type { Rule } from './rule-file.ts';

/** How far back the storage is asked. */
const OUTAGE_TOLERANCE_IN_MS = 3_600_000;
/** An alert waits at least so long after a restart, so that a short gap does not make it fire. */
const GRACE_IN_MS = 600_000;

/** The newest value of each remembered alert, unless it had ended. */
function remembered(store: Store, rule: Rule, atMs: number) {
  const named = { ...rule.labels, [METRIC_NAME]: 'ALERTS_FOR_STATE', alertname: rule.name };
  const matchers = Object.entries(named)
    .filter(([, value]) => !value.includes('{{'))
    .map(([name, value]): Matcher => ({ name, operator: '=', value }));
  const found = new Map<string, { readonly downAtMs: number; readonly activeAtMs: number }>();
  for (const { labels, times, values, stale } of select(
    store,
    matchers,
    atMs - OUTAGE_TOLERANCE_IN_MS,
    atMs,
  )) {
    const last = times.findLastIndex((ms) => ms <= atMs);
    const isRecent = last >= 0 && (times[last] as number) >= atMs - OUTAGE_TOLERANCE_IN_MS;
    if (!isRecent || stale?.[last] === 1) continue;
    found.set(keyOf(withLabel(labels, METRIC_NAME, '')), {
      downAtMs: times[last] as number,
      activeAtMs: (values[last] as number) * 1000,
    });
  }
  return found;
}

export function restoredAlerts(
  store: Store,
  rule: Rule,
  alerts: ReadonlyMap<string, Alert>,
  atMs: number,
): ReadonlyMap<string, Alert> {
  if (rule.kind !== 'alerting' || rule.holdInMs < GRACE_IN_MS || alerts.size === 0) return alerts;
  const old = remembered(store, rule, atMs);
  const restored = new Map(alerts);
  for (const [key, alert] of alerts) {
    const before = old.get(key);
    if (before === undefined) continue;
    const remainingInMs = rule.holdInMs - (before.downAtMs - before.activeAtMs);
    let { activeAtMs } = before;
    if (remainingInMs > 0)
      activeAtMs =
        remainingInMs < GRACE_IN_MS
          ? atMs + GRACE_IN_MS - rule.holdInMs
          : activeAtMs + atMs - before.downAtMs;
    restored.set(key, { ...alert, activeAtMs });
  }
  return restored;
}
