/**
 * Queries the Prometheus and Alertmanager that run in a world directly. No message is sent, so the query
 * leaves nothing in the trace.
 */
import type { MetricsAnswer, MetricsQuery } from '../../../protocol/addons/metrics.ts';
import type { Simulator } from '../../sim/simulator.ts';
import type { AlertmanagerState } from './alertmanager/server/types.ts';
import { noticesOf } from './alertmanager/server/view.ts';
import type { PrometheusState } from './prometheus/server/types.ts';
import { metricsPanelViewOf } from './prometheus/server/view.ts';

/** The first that runs of a kind. */
function stateOf<State extends { readonly phase: string }>(
  simulator: Simulator,
  kind: string,
): State | undefined {
  for (const [number, part] of simulator.present()) {
    const state = part.kind === kind ? (simulator.states[number] as State | undefined) : undefined;
    if (state?.phase === 'serving') return state;
  }
  return undefined;
}

/** Null when none runs. Of several the first that came answers. */
export function queryPrometheus(simulator: Simulator, question: MetricsQuery): MetricsAnswer | null {
  const prometheus = stateOf<PrometheusState>(simulator, 'prometheus');
  if (prometheus === undefined) return null;
  const alertmanager = stateOf<AlertmanagerState>(simulator, 'alertmanager');
  return {
    ...metricsPanelViewOf(prometheus, question, simulator.config.epochSeconds),
    notices: alertmanager === undefined ? [] : noticesOf(alertmanager, question.atUs),
  };
}
