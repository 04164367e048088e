/** Which routes an alert takes, the groups that it falls into, and when a receiver is to hear again. Models dispatch/ and the dedup stage of notify/. */
import type { Route } from '../config/config.ts';
import { type Alert, isResolved } from './alert.ts';
import { type Labels, labelsText } from './labels.ts';
import { matches } from './matcher.ts';

/** The innermost routes that match; the top one takes what nobody else does. */
export function routesFor(route: Route, labels: Labels): readonly Route[] {
  if (!matches(route.matchers, labels)) return [];
  const found: Route[] = [];
  for (const child of route.routes) {
    const below = routesFor(child, labels);
    found.push(...below);
    if (below.length > 0 && !child.goesOn) break;
  }
  return found.length > 0 ? found : [route];
}

export interface Group {
  readonly key: string;
  readonly route: Route;
  readonly labels: Labels;
  /** By fingerprint, as they came last. */
  readonly alerts: ReadonlyMap<string, Alert>;
  readonly hasFlushed: boolean;
  /** The last attempt to notify a webhook failed. */
  readonly isFailing: boolean;
  /** When it is looked at next. */
  readonly dueAtMs: number;
}

export function groupLabels({ groupBy }: Route, labels: Labels): Labels {
  if (groupBy === null) return labels;
  return Object.fromEntries(Object.entries(labels).filter(([name]) => groupBy.has(name)));
}

export const groupKey = (route: Route, labels: Labels): string =>
  `${route.key}:${labelsText(groupLabels(route, labels))}`;

/** The group with an alert in it. An alert that is older than the time of waiting is told at once. */
export function withAlert(group: Group | undefined, route: Route, alert: Alert, nowMs: number): Group {
  const isOld = alert.startsAtMs + route.groupWaitInMs < nowMs;
  if (group === undefined)
    return {
      key: groupKey(route, alert.labels),
      route,
      labels: groupLabels(route, alert.labels),
      alerts: new Map([[alert.fingerprint, alert]]),
      hasFlushed: false,
      isFailing: false,
      dueAtMs: isOld ? nowMs : nowMs + route.groupWaitInMs,
    };
  const alerts = new Map(group.alerts).set(alert.fingerprint, alert);
  return { ...group, alerts, dueAtMs: !group.hasFlushed && isOld ? nowMs : group.dueAtMs };
}

export const notificationLogKey = ({ key, route }: Group, webhookIndex: number): string =>
  `${route.receiver}/webhook[${webhookIndex}] ${key}`;

/** What one receiver was told of a group last. */
export interface NotificationLogEntry {
  readonly firing: readonly string[];
  readonly resolved: readonly string[];
  readonly atMs: number;
}

const isSubset = (some: readonly string[], all: readonly string[]) =>
  some.every((each) => all.includes(each));

/** Why a notification is due; undefined if none is. Models DedupStage.needsUpdate. */
export function notificationReasonOf(
  told: NotificationLogEntry | undefined,
  { firing, resolved }: Pick<NotificationLogEntry, 'firing' | 'resolved'>,
  sendsResolved: boolean,
  repeatIntervalInMs: number,
  nowMs: number,
): string | undefined {
  const before = told?.firing ?? [];
  if (!isSubset(firing, before)) return before.length === 0 ? 'first notification' : 'new alerts added';
  if (told === undefined) return undefined;
  if (firing.length === 0) return before.length > 0 ? 'all alerts resolved' : undefined;
  if (sendsResolved && !isSubset(resolved, told.resolved)) return 'some alerts resolved';
  return told.atMs < nowMs - repeatIntervalInMs ? 'repeat interval elapsed' : undefined;
}

export function splitByResolved(
  alerts: readonly Alert[],
  nowMs: number,
): Pick<NotificationLogEntry, 'firing' | 'resolved'> {
  const names = (wanted: boolean) =>
    alerts.filter((alert) => isResolved(alert, nowMs) === wanted).map(({ fingerprint }) => fingerprint);
  return { firing: names(false), resolved: names(true) };
}
