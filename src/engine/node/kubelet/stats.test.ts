import { expect, test } from 'vitest';
import type { HttpResponse } from '../../wires/http.ts';
import { floatText } from './resource-metrics.ts';
import { busybox, pod, S, world } from './testing/kubelet-world.ts';

test.each([
  [0, '0'],
  [0.033159961, '0.033159961'],
  [253_952, '253952'],
  [1_000_000, '1e+06'],
  [33_554_432, '3.3554432e+07'],
  [1_795_422_361.0249643, '1.7954223610249643e+09'],
  [0.00001, '1e-05'],
])('prints %d as Go does', (value, text) => expect(floatText(value)).toBe(text));

const stress = (args: readonly string[], limits: object = {}) => ({
  image: 'polinux/stress',
  command: ['stress'],
  args,
  resources: { limits },
});

/** The kubelet's answers to what it was asked, in order. */
function answersOf(w: ReturnType<typeof world>): readonly HttpResponse[] {
  return (w.answers as readonly HttpResponse[]).filter(({ kind }) => kind === 'response');
}

/** Of one family, the values by container or Pod. */
function valuesOf(page: string, family: string, label: string): Readonly<Record<string, number>> {
  const found: Record<string, number> = {};
  for (const line of page.split('\n')) {
    if (!line.startsWith(`${family}{`)) continue;
    const name = new RegExp(`${label}="([^"]*)"`).exec(line)?.[1] ?? '';
    found[name] = Number(line.split(' ')[1]);
  }
  return found;
}

test('the pages tell what containers use, and a limit holds them back', () => {
  const w = world(
    [
      { atUs: 2 * S, object: pod('rests', busybox(['sleep', '3600'])) },
      { atUs: 2 * S, object: pod('spins', busybox(['sh', '-c', 'while true; do :; done'])) },
      { atUs: 2 * S, object: pod('works', stress(['--cpu', '2'])) },
      { atUs: 2 * S, object: pod('limited', stress(['--cpu', '2'], { cpu: '100m' })) },
      { atUs: 2 * S, object: pod('holds', stress(['--vm', '1', '--vm-bytes', '64M'])) },
      { atUs: 20 * S, get: '/metrics/resource' },
      { atUs: 30 * S, get: '/metrics/resource' },
      { atUs: 31 * S, get: '/stats/summary' },
    ],
    ['polinux/stress', 'local/busybox:1'],
  );
  w.run(32 * S);
  const [first, second, summary] = answersOf(w).map(({ body }) => body) as [string, string, object];
  const cpu = (page: string) => valuesOf(page, 'container_cpu_usage_seconds_total', 'pod');
  const cores = (name: string) => ((cpu(second)[name] ?? 0) - (cpu(first)[name] ?? 0)) / 10;
  expect(cores('rests')).toBe(0);
  expect(cores('spins')).toBeCloseTo(1, 1);
  expect(cores('works')).toBeCloseTo(2, 2);
  expect(cores('limited')).toBeCloseTo(0.1, 2);
  const memory = valuesOf(second, 'pod_memory_working_set_bytes', 'pod');
  expect(memory['holds']).toBeGreaterThan(64 * 2 ** 20);
  expect(memory['rests']).toBeLessThan(2 ** 20);
  expect(second).toMatch(
    /^# TYPE container_cpu_usage_seconds_total counter\ncontainer_cpu_usage_seconds_total\{container="c",namespace="default",pod="holds"\} [\d.]+ \d{13}\n/,
  );
  expect(summary).toMatchObject({
    node: { nodeName: 'node-1' },
    pods: [{ containers: [{ name: 'c' }] }, {}, {}, {}, {}],
  });
});

test('the node’s counter goes on when a container ends', () => {
  const w = world([
    { atUs: 2 * S, object: pod('spins', busybox(['sh', '-c', 'while true; do :; done'])) },
    { atUs: 12 * S, get: '/metrics/resource' },
    { atUs: 13 * S, delete: 'spins', grace: 0 },
    { atUs: 20 * S, get: '/metrics/resource' },
  ]);
  w.run(21 * S);
  const [before = 0, after = 0] = answersOf(w).map(({ body }) =>
    Number(/^node_cpu_usage_seconds_total (\S+)/m.exec(String(body))?.[1]),
  );
  expect(after).toBeGreaterThan(before);
  expect(before).toBeGreaterThan(8);
});
