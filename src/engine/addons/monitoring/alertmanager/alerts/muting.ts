/** What keeps an alert from being told: a silence that a person set, or a greater alert. Models silence/silence.go and inhibit/inhibit.go. */
import { ownValue } from '../../../../../base/lookup.ts';
import type { InhibitRule } from '../config/config.ts';
import { type Alert, isResolved } from './alert.ts';
import type { Labels } from './labels.ts';
import { type Matcher, matches } from './matcher.ts';

export interface Silence {
  readonly id: string;
  readonly matchers: readonly Matcher[];
  readonly startsAtMs: number;
  readonly endsAtMs: number;
  readonly updatedAtMs: number;
  readonly createdBy: string;
  readonly comment: string;
}

export type SilenceState = 'pending' | 'active' | 'expired';

export function stateOfSilence({ startsAtMs, endsAtMs }: Silence, nowMs: number): SilenceState {
  if (nowMs < startsAtMs) return 'pending';
  return nowMs < endsAtMs ? 'active' : 'expired';
}

export function silencedBy(labels: Labels, silences: Iterable<Silence>, nowMs: number): readonly string[] {
  const found: string[] = [];
  for (const silence of silences)
    if (stateOfSilence(silence, nowMs) === 'active' && matches(silence.matchers, labels))
      found.push(silence.id);
  return found;
}

/** Fingerprints of the alerts that inhibit this one. One that is source and target of a rule is not held back by another such. */
export function inhibitedBy(
  labels: Labels,
  rules: readonly InhibitRule[],
  alerts: Iterable<Alert>,
  nowMs: number,
): readonly string[] {
  const found = new Set<string>();
  const relevant = rules.filter(({ target }) => matches(target, labels));
  if (relevant.length === 0) return [];
  for (const alert of alerts) {
    if (isResolved(alert, nowMs)) continue;
    for (const { source, target, equal } of relevant) {
      if (!matches(source, alert.labels)) continue;
      if (matches(source, labels) && matches(target, alert.labels)) continue;
      if (equal.every((name) => (ownValue(labels, name) ?? '') === (ownValue(alert.labels, name) ?? '')))
        found.add(alert.fingerprint);
    }
  }
  return [...found];
}
