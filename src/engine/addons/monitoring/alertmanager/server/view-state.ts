/** Alertmanager's view state: alert groups with their receivers, and what is silenced. */
import type { ViewState } from '../../../../../protocol/view-state.ts';
import { isResolved } from '../alerts/alert.ts';
import { labelsText } from '../alerts/labels.ts';
import { stateOfSilence } from '../alerts/muting.ts';
import type { AlertmanagerOptions, AlertmanagerState } from './types.ts';
import { noticesOf } from './view.ts';

const ROWS_MAX = 12;

export function alertmanagerViewState(
  { id, kind, place }: AlertmanagerOptions,
  state: AlertmanagerState,
  nowMs: number,
): ViewState {
  const { phase, failure, reloadError, alerts, groups, silences, messages } = state;
  const active = [...alerts.values()].filter((alert) => !isResolved(alert, nowMs)).length;
  const quiet = [...silences.values()].filter(
    (silence) => stateOfSilence(silence, nowMs) === 'active',
  ).length;
  const problem = failure || reloadError;
  return {
    id,
    kind,
    title: 'Alertmanager',
    place: place.machine,
    status: phase === 'ended' ? 'failed' : reloadError === '' ? 'ready' : 'warning',
    waitingFor: null,
    badges: [],
    gauges: [],
    rows: [
      { name: 'alertmanagerAlerts', value: String(active) },
      { name: 'alertmanagerSilences', value: String(quiet) },
      { name: 'alertmanagerMessages', value: `${messages.sent - messages.failed} / ${messages.sent}` },
      ...(problem === '' ? [] : [{ name: 'alertmanagerProblem', value: problem }]),
      ...groups.range('', undefined, ROWS_MAX).map(([, { labels, route, alerts: members }]) => ({
        name: labelsText(labels),
        value: `${members.size} → ${route.receiver}`,
      })),
    ],
    charts: [],
    timers: [],
    detail: {
      kind: 'alertmanager',
      notices: noticesOf(state, (nowMs - state.epochMs) * 1000).slice(0, ROWS_MAX),
    },
  };
}
