import { expect, test } from 'vitest';
import { runUntil, scriptedPart, testSimulator } from '../../../sim/testing/harness.ts';
import type { Part } from '../../../sim/part.ts';
import {
  type FakeClientRequest,
  fakeClient,
  fakeNetwork,
  fakeServer,
} from '../../../os/testing/fake-network.ts';
import type { ServerConfig as Place } from '../../../wires/program.ts';
import type { WebResponse } from '../../../wires/web.ts';
import { createAlertmanagerInContainer } from './alertmanager.ts';
import { routesFor } from './alerts/grouping.ts';
import { compareLabels, fingerprintOf } from './alerts/labels.ts';
import { readConfig } from './config/config.ts';
import type { AlertmanagerState } from './server/types.ts';
import { noticesOf } from './server/view.ts';

const SECOND = 1_000_000;
const EPOCH_MS = 1_800_000_000_000;
const TO = '10.244.1.9:9093';
const CONFIG = `
route:
  receiver: all
  group_by: [alertname]
  group_wait: 10s
  group_interval: 60s
  repeat_interval: 5m
  routes:
    - { receiver: page, matchers: ['severity="page"'], continue: true }
    - { receiver: shop, matchers: ['job=~"shop|web"'] }
receivers:
  - { name: all, webhook_configs: [{ url: 'http://10.244.1.5:8080/all' }] }
  - { name: page, webhook_configs: [{ url: 'http://10.244.1.5:8080/page', send_resolved: false }] }
  - { name: shop }
inhibit_rules:
  - { source_matchers: ['severity="page"'], target_matchers: ['severity="warning"'], equal: [node] }
`;

interface Message {
  readonly status: string;
  readonly groupKey: string;
  readonly notification_reason: string;
  readonly alerts: readonly { readonly status: string; readonly labels: Record<string, string> }[];
}

const at = (seconds: number) => new Date(EPOCH_MS + seconds * 1000).toISOString();

/** An alert as Prometheus posts it. */
function post(
  atSeconds: number,
  labels: Record<string, string>,
  startsAt: number,
  endsAt: number,
): FakeClientRequest {
  const body = JSON.stringify([{ labels, startsAt: at(startsAt), endsAt: at(endsAt) }]);
  return { atSeconds, to: TO, method: 'POST', path: '/api/v2/alerts', body };
}

function play(seconds: number, asks: readonly FakeClientRequest[], answer = () => 200, config = CONFIG) {
  const heard: { readonly atSeconds: number; readonly path: string; readonly message: Message }[] = [];
  const got: (WebResponse | undefined)[] = [];
  const place: Place = {
    does: 'serve',
    container: 'monitoring/alertmanager-0/alertmanager',
    containerId: 'c2',
    kernel: 'network',
    machine: 'node-1',
    runtime: 'runtime',
    address: '10.244.1.9',
    hostname: 'alertmanager-0',
    argv: ['/bin/alertmanager', '--config.file=/etc/alertmanager/alertmanager.yml'],
    resolver: 'go',
    resolvConf: '',
    hosts: '',
    listeners: [],
    isGraceful: true,
    files: { '/etc/alertmanager/alertmanager.yml': config },
  };
  const { keeper: _keeper, ...part } = createAlertmanagerInContainer({
    id: 'alertmanager',
    kind: 'process',
    config: place,
    links: [],
  });
  const simulator = testSimulator([
    fakeNetwork(),
    fakeServer('10.244.1.5', 8080, ({ path, body }, atUs) => {
      heard.push({ atSeconds: Math.round(atUs / SECOND), path, message: JSON.parse(body) as Message });
      return { code: answer(), headers: [], body: '' };
    }),
    fakeClient(asks, got),
    scriptedPart('runtime'),
    part,
  ] as readonly unknown[] as readonly Part[]);
  runUntil(simulator, seconds * SECOND);
  const state = simulator.states[simulator.indexOf('alertmanager')] as AlertmanagerState;
  return { heard, got, deliveries: noticesOf(state, seconds * SECOND).map(({ delivery }) => delivery) };
}

const DOWN = { alertname: 'Down', severity: 'page', node: 'a' };

test('a group waits, hears of what is new with its next turn, repeats itself, and says when all is over', () => {
  const { heard } = play(600, [post(1, DOWN, 1, 500), post(20, { ...DOWN, node: 'b' }, 20, 500)]);
  const told = heard.filter(({ path }) => path === '/page');
  expect(told.map(({ atSeconds, message }) => [atSeconds, message.status, message.alerts.length])).toEqual([
    [11, 'firing', 1],
    [71, 'firing', 2],
    [431, 'firing', 2],
  ]);
  expect(told.slice(0, 3).map(({ message }) => message.notification_reason)).toEqual([
    'first notification',
    'new alerts added',
    'repeat interval elapsed',
  ]);
  expect(told[0]?.message.groupKey).toBe('{}/{severity="page"}:{alertname="Down"}');
});

test('all that is over is told as resolved, where that is wanted', () => {
  const { heard } = play(200, [post(1, { alertname: 'Slow' }, 1, 50)]);
  expect(heard.map(({ atSeconds, path, message }) => [atSeconds, path, message.status])).toEqual([
    [11, '/all', 'firing'],
    [71, '/all', 'resolved'],
  ]);
});

test('an alert that comes back is told anew, also to those who do not hear what is over', () => {
  const { heard } = play(200, [post(1, DOWN, 1, 50), post(100, DOWN, 100, 500)]);
  expect(heard.map(({ atSeconds, path }) => [atSeconds, path])).toEqual([
    [11, '/page'],
    [110, '/page'],
  ]);
});

test('a greater alert and a silence keep others quiet', () => {
  const silence = {
    matchers: [{ name: 'alertname', value: 'Slow', isRegex: false }],
    startsAt: at(0),
    endsAt: at(100),
    createdBy: 'a',
    comment: 'b',
  };
  const body = JSON.stringify(silence);
  const { heard, got } = play(90, [
    { atSeconds: 1, to: TO, method: 'POST', path: '/api/v2/silences', body },
    post(2, DOWN, 2, 300),
    post(2, { alertname: 'Load', severity: 'warning', node: 'a' }, 2, 300),
    post(2, { alertname: 'Slow' }, 2, 300),
    { atSeconds: 5, to: TO, path: '/api/v2/alerts' },
  ]);
  expect(heard.map(({ path }) => path)).toEqual(['/page']);
  const states = (
    JSON.parse(got[4]?.body ?? '') as { labels: { alertname: string }; status: { state: string } }[]
  )
    .map(({ labels, status }) => `${labels.alertname} ${status.state}`)
    .sort();
  expect(states).toEqual(['Down active', 'Load suppressed', 'Slow suppressed']);
});

test('nobody hears twice because the configuration was read again', () => {
  const reload = { atSeconds: 30, to: TO, method: 'POST', path: '/-/reload' };
  const { heard, got } = play(130, [
    post(1, DOWN, 1, 500),
    reload,
    post(40, { ...DOWN, node: 'b' }, 40, 500),
  ]);
  expect(got[1]?.code).toBe(200);
  expect(heard.map(({ atSeconds, message }) => [atSeconds, message.alerts.length])).toEqual([
    [11, 1],
    [90, 2],
  ]);
});

test('a webhook that fails is tried again', () => {
  let tries = 0;
  const { heard } = play(30, [post(1, { alertname: 'Slow' }, 1, 500)], () => (++tries < 3 ? 503 : 200));
  expect(heard).toHaveLength(3);
});

test('an alert counts as undelivered until a webhook accepts it', () => {
  const slow = [post(1, { alertname: 'Slow' }, 1, 500)];
  const answering =
    (...codes: number[]) =>
    () =>
      (codes.length > 1 ? codes.shift() : codes[0]) ?? 0;
  expect(play(30, slow, answering(503)).deliveries).toEqual(['failed']);
  expect(play(30, slow, answering(404)).deliveries).toEqual(['failed']);
  expect(play(30, slow, answering(503, 200)).deliveries).toEqual(['webhook']);
  const later = post(20, { alertname: 'Slow', node: 'b' }, 20, 500);
  expect(play(90, [...slow, later], answering(200, 503)).deliveries).toEqual(['webhook', 'failed']);
});

test('a receiver without a webhook is not reported as notified', () => {
  const alerts = [post(1, { alertname: 'Slow', job: 'shop' }, 1, 500)];
  const slack = CONFIG.replace(
    '{ name: shop }',
    '{ name: shop, slack_configs: [{ api_url: "https://example.com" }] }',
  );
  expect(play(30, alerts).deliveries).toEqual(['none']);
  expect(play(30, alerts, undefined, slack).deliveries).toEqual(['unsimulated']);
});

test('routes are asked in order, and go on only where they say so', () => {
  const read = readConfig(CONFIG);
  if ('error' in read) throw new Error(read.error);
  const names = (labels: Record<string, string>) =>
    routesFor(read.config.route, labels).map(({ receiver }) => receiver);
  expect(names({ severity: 'page', job: 'shop' })).toEqual(['page', 'shop']);
  expect(names({ job: 'shopping' })).toEqual(['all']);
  expect(readConfig('route: { receiver: a }')).toEqual({ error: 'undefined receiver "a" used in route' });
});

test('fingerprints are those of prometheus/common', () => {
  expect(fingerprintOf({})).toBe('cbf29ce484222325');
});

test('alerts are ordered by job, instance and then their other labels', () => {
  const ordered: Record<string, string>[] = [
    { job: 'api', instance: 'b', zone: 'z' },
    { job: 'api' },
    { job: 'db', instance: 'a' },
    { zone: 'z' },
    { node: 'a', zone: 'z' },
    { node: 'b', zone: 'a' },
  ];
  expect(ordered.toReversed().sort(compareLabels)).toEqual(ordered);
});
