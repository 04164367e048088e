/** Alerts as Alertmanager keeps them. Times are milliseconds since 1970. Models types/types.go and api/v2. */
import { fingerprintOf, type Labels } from './labels.ts';

export interface Alert {
  readonly fingerprint: string;
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly startsAtMs: number;
  readonly endsAtMs: number;
  readonly updatedAtMs: number;
  readonly generatorUrl: string;
  /** Nobody said when it ends: it does when nobody has spoken of it for a while. */
  readonly isTimeout: boolean;
}

/** An alert as it was posted. */
export interface PostedAlert {
  readonly labels: Labels;
  readonly annotations?: Labels;
  readonly startsAtMs?: number;
  readonly endsAtMs?: number;
  readonly generatorURL?: string;
}

export const isResolved = ({ endsAtMs }: Pick<Alert, 'endsAtMs'>, nowMs: number): boolean =>
  endsAtMs <= nowMs;

const withoutEmpty = (labels: Labels): Labels =>
  Object.fromEntries(Object.entries(labels).filter(([, value]) => value !== ''));

export function alertOf(posted: PostedAlert, resolveTimeoutInMs: number, nowMs: number): Alert {
  const { annotations = {}, endsAtMs, generatorURL = '' } = posted;
  const labels = withoutEmpty(posted.labels);
  return {
    fingerprint: fingerprintOf(labels),
    labels,
    annotations: withoutEmpty(annotations),
    startsAtMs: posted.startsAtMs ?? Math.min(nowMs, endsAtMs ?? nowMs),
    endsAtMs: endsAtMs ?? nowMs + resolveTimeoutInMs,
    updatedAtMs: nowMs,
    generatorUrl: generatorURL,
    isTimeout: endsAtMs === undefined,
  };
}

/** Two reports of one alert whose times meet are one: it began with the first, and the newer one knows when it ends. */
export function mergeAlerts(old: Alert, fresh: Alert, nowMs: number): Alert {
  const meets =
    (fresh.endsAtMs > old.startsAtMs && fresh.endsAtMs < old.endsAtMs) ||
    (fresh.startsAtMs > old.startsAtMs && fresh.startsAtMs < old.endsAtMs) ||
    (fresh.startsAtMs <= old.startsAtMs && fresh.endsAtMs >= old.endsAtMs);
  if (!meets) return fresh;
  const startsAtMs = Math.min(old.startsAtMs, fresh.startsAtMs);
  // A time-out never ends an alert earlier than it was said to end.
  const keepsEnd =
    !isResolved(fresh, nowMs) && fresh.isTimeout && !old.isTimeout && old.endsAtMs > fresh.endsAtMs;
  return { ...fresh, startsAtMs, endsAtMs: keepsEnd ? old.endsAtMs : fresh.endsAtMs };
}
