/** What the server says of itself at /metrics: only what it can count. */
import type { MetricFamily } from '../../../../os/metrics.ts';
import type { PrometheusState } from './types.ts';

export function ownMetrics(state: PrometheusState): readonly MetricFamily[] {
  const { sent, failed } = state.notifications;
  const inJob = (name: string) =>
    [...state.targets.values()].filter(({ target }) => target.config.jobName === name).length;
  const gauge = (name: string, value: number): MetricFamily => ({
    name,
    type: 'gauge',
    samples: [{ value }],
  });
  return [
    gauge('prometheus_tsdb_head_series', state.store.directory.size),
    gauge('prometheus_config_last_reload_successful', state.reloadError === '' ? 1 : 0),
    gauge('prometheus_config_last_reload_success_timestamp_seconds', state.reloadedAtMs / 1000),
    gauge('prometheus_notifications_alertmanagers_discovered', state.alertmanagers.length),
    gauge('process_start_time_seconds', state.startedAtMs / 1000),
    {
      name: 'prometheus_notifications_errors_total',
      type: 'counter',
      samples: [{ value: failed }],
    },
    {
      name: 'prometheus_notifications_sent_total',
      type: 'counter',
      samples: [{ value: sent - failed }],
    },
    {
      name: 'prometheus_target_scrape_pool_targets',
      type: 'gauge',
      samples: state.jobs.map(({ name }) => ({ labels: { scrape_job: name }, value: inJob(name) })),
    },
  ];
}
