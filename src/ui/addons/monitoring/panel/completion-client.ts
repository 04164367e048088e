/**
 * The client for PromQL completion. It queries the simulated Prometheus at the playhead, using PromQL itself.
 */
import type { PrometheusClient } from '@prometheus-io/codemirror-promql';
import type { MetricLabels } from '../../../../protocol/addons/metrics.ts';
import type { Session } from '../../../session/session.ts';

const ANY = '{__name__!=""}';

function labelsOf(session: Session, query: string): Promise<readonly MetricLabels[]> {
  const atUs = Math.floor(session.playhead.us);
  const question = { atUs, fromUs: atUs, stepInUs: 1_000_000, queries: [query] };
  return new Promise((answer) => {
    let id = 0;
    id = session.ask({ kind: 'ask-prometheus', question }, (update) => {
      if (update.kind !== 'metrics' || update.id !== id) return update.kind === 'started';
      const result = update.answer?.results[0];
      answer(result === undefined || 'error' in result ? [] : result.values.map(({ labels }) => labels));
      return true;
    });
  });
}

export function completionClient(session: Session): PrometheusClient {
  const valuesOf = async (name: string, of = ANY) =>
    (await labelsOf(session, `count by (${name}) (${of || ANY})`)).flatMap((labels) => labels[name] ?? []);
  const namesOf = async (of = ANY) => [
    ...new Set((await labelsOf(session, of || ANY)).flatMap((labels) => Object.keys(labels))),
  ];
  return {
    labelNames: namesOf,
    labelValues: valuesOf,
    metricNames: () => valuesOf('__name__'),
    metricMetadata: () => Promise.resolve({}),
    series: async (metric) =>
      (await labelsOf(session, metric)).map((labels) => new Map(Object.entries(labels))),
    flags: () => Promise.resolve({}),
  };
}
