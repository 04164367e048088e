import { expect, test } from 'vitest';
import { runUntil, scriptedPart, testSimulator } from '../../../sim/testing/harness.ts';
import type { Part } from '../../../sim/part.ts';
import { fakeApiserver } from '../../../client-go/testing/fake-apiserver.ts';
import {
  type FakeClientRequest,
  fakeClient,
  fakeNetwork,
  fakeServer,
} from '../../../os/testing/fake-network.ts';
import { PROGRAM_TIMERS, type ServerConfig as Place } from '../../../wires/program.ts';
import type { WebRequest, WebResponse } from '../../../wires/web.ts';
import { readServerConfig } from './config/server-config.ts';
import { createPrometheusInContainer } from './prometheus.ts';
import { alertsOf, queryAt, targetsOf } from './server/queries.ts';
import type { PrometheusState } from './server/types.ts';

const SECOND = 1_000_000;
const CONFIG = `
global: { scrape_interval: 15s, evaluation_interval: 15s, external_labels: { cluster: one } }
rule_files: ['*.rules']
alerting:
  alertmanagers: [{ static_configs: [{ targets: ['10.244.1.9:9093'] }] }]
scrape_configs:
  - job_name: pods
    kubernetes_sd_configs: [{ role: pod }]
    relabel_configs:
      - { source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_scrape], regex: 'true', action: keep }
      - { source_labels: [__meta_kubernetes_pod_name], target_label: pod }
  - job_name: gone
    static_configs: [{ targets: ['10.244.1.8:80'] }]
`;
const RULES = `
groups:
  - name: shop
    rules:
      - { record: 'job:orders:sum', expr: sum by (job) (orders_total) }
      - { alert: Down, expr: up == 0, for: 30s, labels: { severity: page }, annotations: { summary: '{{ $labels.instance }} is down' } }
`;

const pod = (name: string, ip: string, annotations: Record<string, string>) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'shop', uid: name, annotations },
  spec: {
    nodeName: 'node-1',
    containers: [{ name: 'app', image: 'app:1', ports: [{ containerPort: 8080 }] }],
  },
  status: { phase: 'Running', podIP: ip },
});

/** `rules`: the file after 90 seconds, when its volume has changed. */
function play(seconds: number, asks: readonly FakeClientRequest[] = [], rules = RULES) {
  const alerts: WebRequest[] = [];
  const got: (WebResponse | undefined)[] = [];
  const place: Place = {
    does: 'serve',
    container: 'monitoring/prometheus-0/prometheus',
    containerId: 'c1',
    kernel: 'network',
    machine: 'node-1',
    runtime: 'runtime',
    address: '10.244.1.2',
    hostname: 'prometheus-0',
    argv: ['/bin/prometheus', '--config.file=/etc/prometheus/prometheus.yml', '--web.enable-lifecycle'],
    resolver: 'go',
    resolvConf: 'nameserver 10.96.0.10\n',
    hosts: '127.0.0.1 localhost\n',
    listeners: [],
    isGraceful: true,
    files: {
      '/etc/prometheus/prometheus.yml': CONFIG,
      '/etc/prometheus/shop.rules': RULES,
    },
  };
  const { keeper: _keeper, ...part } = createPrometheusInContainer(
    { id: 'prometheus', kind: 'process', config: place, links: [] },
    'api',
  );
  const text = (body: string): WebResponse => ({
    code: 200,
    headers: [['Content-Type', 'text/plain; version=0.0.4']],
    body,
  });
  const runtime: Part = {
    ...scriptedPart('runtime', (delivery, context) => {
      if (delivery.kind !== 'timer' || delivery.name !== 'volume') return;
      const changed = { ...place.files, '/etc/prometheus/shop.rules': rules };
      context.stir('prometheus', PROGRAM_TIMERS.changed, JSON.stringify({ listeners: [], files: changed }));
    }),
    start: (_disk, context) => {
      context.timer({ name: 'volume', afterInUs: 90 * SECOND });
      return [];
    },
  } as Part;
  const simulator = testSimulator([
    fakeNetwork(),
    fakeApiserver('api', {
      initial: [
        ['/api/v1/pods', pod('web-1', '10.244.1.3', { 'prometheus.io/scrape': 'true' })],
        ['/api/v1/pods', pod('web-2', '10.244.1.4', { 'prometheus.io/scrape': 'true' })],
        ['/api/v1/pods', pod('other', '10.244.1.5', {})],
      ],
    }),
    fakeServer('10.244.1.3', 8080, (_, atUs) => text(`orders_total ${Math.floor(atUs / SECOND)}\n`)),
    fakeServer('10.244.1.9', 9093, (request) => {
      alerts.push(request);
      return text('');
    }),
    fakeClient(asks, got),
    runtime,
    part,
  ] as readonly unknown[] as readonly Part[]);
  runUntil(simulator, seconds * SECOND);
  const state = simulator.states[simulator.indexOf('prometheus')] as PrometheusState;
  return { state, alerts, got, viewState: part.viewState(state, seconds * SECOND) };
}

test('it scrapes the Pods that rules keep, and knows who does not answer', () => {
  const { state, viewState } = play(60);
  const seen = targetsOf(state).map(({ job, target, health, error }) => [job, target.url, health, error]);
  expect(seen).toEqual([
    [
      'gone',
      'http://10.244.1.8:80/metrics',
      'down',
      'Get "http://10.244.1.8:80/metrics": dial tcp 10.244.1.8:80: connect: connection refused',
    ],
    ['pods', 'http://10.244.1.3:8080/metrics', 'up', ''],
    [
      'pods',
      'http://10.244.1.4:8080/metrics',
      'down',
      'Get "http://10.244.1.4:8080/metrics": dial tcp 10.244.1.4:8080: connect: connection refused',
    ],
  ]);
  expect(viewState.rows).toContainEqual({ name: 'prometheusTargets', value: '1 / 3' });
  expect(viewState.rows).toContainEqual({ name: 'pods', value: '1 / 2' });
});

test('rules record, and alerts reach the Alertmanager once they have lasted', () => {
  const { state, alerts } = play(120);
  const atMs = state.startedAtMs + 120_000;
  const result = queryAt(state, 'job:orders:sum', atMs);
  expect(result).toMatchObject({
    type: 'vector',
    result: [{ metric: ['__name__', 'job:orders:sum', 'job', 'pods'] }],
  });
  expect(alertsOf(state).map(({ state: is }) => is)).toEqual(['firing', 'firing']);
  const [first] = alerts;
  expect(first).toMatchObject({ method: 'POST', path: '/api/v2/alerts' });
  expect(JSON.parse(first?.body ?? '')).toMatchObject([
    {
      labels: { alertname: 'Down', cluster: 'one', severity: 'page' },
      annotations: { summary: '10.244.1.8:80 is down' },
    },
    { labels: { pod: 'web-2' } },
  ]);
});

test('its port answers queries in the form of the HTTP interface', () => {
  const to = '10.244.1.2:9090';
  const { got, state } = play(90, [
    { atSeconds: 60, to, path: '/-/ready' },
    { atSeconds: 60, to, path: '/api/v1/query?query=count(up)' },
    { atSeconds: 60, to, path: '/api/v1/query?query=count(' },
    { atSeconds: 60, to, path: '/api/v1/query_range?query=up&start=0&end=9&step=0' },
    { atSeconds: 60, to, path: '/api/v1/rules' },
    { atSeconds: 60, to, path: '/api/v1/label/job/values' },
    { atSeconds: 60, to, path: '/metrics' },
    { atSeconds: 61, to, path: '/-/reload', method: 'POST' },
  ]);
  const atS = state.startedAtMs / 1000 + 60;
  expect(got[0]?.body).toBe('Prometheus Server is Ready.\n');
  expect(got[1]?.body).toBe(
    `{"status":"success","data":{"resultType":"vector","result":[{"metric":{},"value":[${atS},"3"]}]}}`,
  );
  expect(got[2]).toMatchObject({ code: 400 });
  expect(got[2]?.body).toContain(
    '"errorType":"bad_data","error":"invalid parameter \\"query\\": 1:7: parse error',
  );
  expect(got[3]?.body).toContain('zero or negative query resolution step widths');
  expect(JSON.parse(got[4]?.body ?? '')).toMatchObject({
    data: { groups: [{ name: 'shop', interval: 15 }] },
  });
  expect(got[5]?.body).toBe('{"status":"success","data":["gone","pods"]}');
  expect(got[6]?.body).toContain('prometheus_target_scrape_pool_targets{scrape_job="pods"} 2\n');
  expect(got[7]?.code).toBe(200);
});

test('rules that were read anew go on, and series of those that are gone end', () => {
  const to = '10.244.1.2:9090';
  const changed = RULES.replace(/.*record.*\n/, '').replace('for: 30s', 'for: 40s');
  const { state, got } = play(150, [{ atSeconds: 100, to, path: '/-/reload', method: 'POST' }], changed);
  expect(got[0]?.code).toBe(200);
  const count = (seconds: number) => {
    const result = queryAt(state, 'job:orders:sum', state.startedAtMs + seconds * 1000);
    return 'result' in result ? result.result.length : -1;
  };
  expect([count(99), count(120)]).toEqual([1, 0]);
  const sinceSeconds = alertsOf(state).map(({ activeAtMs }) => (activeAtMs - state.startedAtMs) / 1000);
  expect(sinceSeconds.every((seconds) => seconds < 60)).toBe(true);
  expect(alertsOf(state)).toHaveLength(2);
});

test('a wrong configuration is refused in Prometheus’ own words', () => {
  const read = (text: string) => {
    const config = readServerConfig('/prometheus.yml', {
      '/prometheus.yml': text,
      '/a.yml': 'groups: [{ name: a, rules: [{ record: b, expr: "1 +" }] }]',
    });
    return 'error' in config ? config.error : '';
  };
  expect(read('scrape_configs: [{ job: a }]')).toContain('field job not found in type config.ScrapeConfig');
  expect(read('scrape_configs: [{ job_name: a }, { job_name: a }]')).toBe(
    'parsing YAML file /prometheus.yml: found multiple scrape configs with job name "a"',
  );
  expect(read('rule_files: [a.yml]')).toContain('/a.yml: group "a", rule 1, "b": could not parse expression');
});
