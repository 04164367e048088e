import { expect, test } from 'vitest';
import type { MetricsAnswer } from '../../../src/protocol/addons/metrics.ts';
import { queryPrometheus } from '../../../src/engine/addons/monitoring/query-prometheus.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const SECOND = 1_000_000;
/** `kubelet node-1` → up. */
const healthOf = ({ targets }: MetricsAnswer) =>
  Object.fromEntries(targets.map(({ job, labels, health }) => [`${job} ${labels['instance']}`, health]));

test('Prometheus sees a machine go, tells Alertmanager, and what it knew before can be asked for', () => {
  const { timeline, act, wait, type } = terminal('ha+dns+prometheus');
  const ask = (atUs: number, ...queries: readonly string[]) =>
    timeline.at(atUs, (simulator) =>
      queryPrometheus(simulator, { atUs, queries, fromUs: 0, stepInUs: 5 * SECOND }),
    ) as MetricsAnswer;
  wait(56);
  const before = ask(60 * SECOND, 'up', 'sum(up', 'up[1m]');
  expect(Object.values(healthOf(before))).toEqual(Array(11).fill('up'));
  expect(before.results).toMatchObject([
    { valueCount: 11, seriesCount: 11 },
    { error: '1:7: parse error: unclosed left parenthesis' },
    { error: expect.stringContaining('invalid expression type "range vector"') },
  ]);
  const pods = JSON.parse(type('kubectl get pods -n monitoring -o json')) as {
    readonly items: readonly { readonly spec: { readonly nodeName: string } }[];
  };
  const used = new Set(pods.items.map(({ spec }) => spec.nodeName));
  const free = ['node-1', 'node-2', 'node-3'].find((name) => !used.has(name)) as string;
  act({ kind: 'fault', fault: { kind: 'power-off', machine: free } });
  wait(40);
  expect(healthOf(ask(101 * SECOND))).toMatchObject({ [`kubelet ${free}`]: 'down' });
  const statesOf = ({ rules }: MetricsAnswer) =>
    Object.fromEntries(rules.map(({ name, state }) => [name, state]));
  expect(statesOf(ask(101 * SECOND))).toMatchObject({ TargetDown: 'pending' });
  wait(80);
  const after = ask(
    181 * SECOND,
    `up{instance="${free}",job="kubelet"}`,
    'sum(rate(apiserver_request_total[1m])) > 0.1',
  );
  expect(statesOf(after)).toMatchObject({
    TargetDown: 'firing',
    NodeNotReady: 'firing',
    ManyServerErrors: 'inactive',
  });
  expect(after.results).toMatchObject([
    { values: [{ value: 0 }] },
    { values: [{ value: expect.any(Number) }] },
  ]);
  expect(
    type('kubectl exec -n monitoring deploy/prometheus -- wget -qO- http://10.96.0.92:9093/api/v2/alerts'),
  ).toContain('TargetDown');
  expect(statesOf(ask(60 * SECOND))).toMatchObject({ TargetDown: 'inactive' });
});

test('without a Prometheus nobody answers', () => {
  const { timeline } = terminal('standard');
  const question = { atUs: SECOND, queries: ['up'], fromUs: 0, stepInUs: SECOND };
  expect(timeline.at(SECOND, (simulator) => queryPrometheus(simulator, question))).toBeNull();
});

test('when etcd has lost its majority, the share of failed requests raises an alert', () => {
  const { timeline, act, wait } = terminal('ha+prometheus');
  wait(56);
  for (const part of ['etcd-1', 'etcd-2']) act({ kind: 'fault', fault: { kind: 'stop', part } });
  wait(110);
  // How soon depends on how often its clients ask again.
  const states = [80, 95, 110, 125, 140, 155, 170].map((seconds) => {
    const atUs = seconds * SECOND;
    const answer = timeline.at(atUs, (simulator) =>
      queryPrometheus(simulator, { atUs, queries: [], fromUs: 0, stepInUs: SECOND }),
    );
    return answer?.rules.find(({ name }) => name === 'ManyServerErrors')?.state;
  });
  expect(states).toContain('firing');
});

test('its Pod can be deleted, though it knows of nodes that have not come', () => {
  const { type } = terminal('standard+prometheus');
  type('kubectl wait pod --all -n monitoring --for=condition=Ready', 8);
  expect(type('kubectl delete pod --all -n monitoring', 4)).toContain('deleted');
  expect(type('kubectl get pods -n monitoring')).toContain('prometheus');
});
