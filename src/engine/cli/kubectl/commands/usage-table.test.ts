import { expect, test } from 'vitest';
import { nodeTable, podTable } from './usage-table.ts';

const node = (name: string, cpu: string, memory: string) => ({
  apiVersion: 'metrics.k8s.io/v1beta1',
  kind: 'NodeMetrics',
  metadata: { name },
  usage: { cpu, memory },
});
const pod = (namespace: string, name: string, ...cpus: readonly string[]) => ({
  apiVersion: 'metrics.k8s.io/v1beta1',
  kind: 'PodMetrics',
  metadata: { namespace, name },
  containers: cpus.map((cpu, i) => ({ name: `c${i}`, usage: { cpu, memory: '12800Ki' } })),
});
const BY_NAME = { sortBy: '', noHeaders: false };

test('nodes stand with the part that is used of what they have, silent ones last', () => {
  const whole = { cpu: '4', memory: '8Gi' };
  const allocatable = new Map([
    ['node-1', whole],
    ['node-2', whole],
    ['node-3', whole],
  ]);
  const metrics = [node('node-2', '1523400000n', '2Gi'), node('node-1', '61u', '512Mi')];
  expect(nodeTable(metrics, allocatable, BY_NAME).split('\n')).toEqual([
    'NAME     CPU(cores)   CPU(%)      MEMORY(bytes)   MEMORY(%)   ',
    'node-1   1m           0%          512Mi           6%          ',
    'node-2   1524m        38%         2048Mi          25%         ',
    'node-3   <unknown>    <unknown>   <unknown>       <unknown>   ',
    '',
  ]);
});

test('Pods are the sum of their containers, or one line each', () => {
  const metrics = [pod('b', 'web', '10m', '200m'), pod('a', 'db', '100m')];
  const options = { ...BY_NAME, noHeaders: true, withNamespace: true, withContainers: false };
  const words = (text: string) =>
    text
      .trimEnd()
      .split('\n')
      .map((line) => line.trim().split(/ +/).join(' '));
  expect(words(podTable(metrics, options))).toEqual(['a db 100m 12Mi', 'b web 210m 25Mi']);
  expect(words(podTable(metrics, { ...options, sortBy: 'cpu' }))[0]).toBe('b web 210m 25Mi');
  expect(words(podTable(metrics, { ...options, sortBy: 'cpu', withContainers: true }))).toEqual([
    'b web c1 200m 12Mi',
    'b web c0 10m 12Mi',
    'a db c0 100m 12Mi',
  ]);
});
