import type { MetricFamily } from '../../../../os/metrics.ts';
import { isResolved } from '../alerts/alert.ts';
import { type SilenceState, stateOfSilence } from '../alerts/muting.ts';
import { unmutedAlerts } from './dispatcher.ts';
import type { AlertmanagerState } from './types.ts';

const SILENCE_STATES: readonly SilenceState[] = ['active', 'expired', 'pending'];

/** What Alertmanager says of itself at /metrics: only what it can count. */
export function ownMetrics(state: AlertmanagerState, nowMs: number): readonly MetricFamily[] {
  const alerts = [...state.alerts.values()].filter((alert) => !isResolved(alert, nowMs));
  const heard = unmutedAlerts(state, alerts, nowMs).length;
  const silences = [...state.silences.values()].map((silence) => stateOfSilence(silence, nowMs));
  const { sent, failed } = state.messages;
  const labels = { integration: 'webhook' };
  return [
    {
      name: 'alertmanager_alerts',
      type: 'gauge',
      samples: [
        { labels: { state: 'active' }, value: heard },
        { labels: { state: 'suppressed' }, value: alerts.length - heard },
      ],
    },
    {
      name: 'alertmanager_silences',
      type: 'gauge',
      samples: SILENCE_STATES.map((name) => ({
        labels: { state: name },
        value: silences.filter((each) => each === name).length,
      })),
    },
    {
      name: 'alertmanager_notifications_total',
      type: 'counter',
      samples: [{ labels, value: sent }],
    },
    {
      name: 'alertmanager_notifications_failed_total',
      type: 'counter',
      samples: [{ labels, value: failed }],
    },
  ];
}
