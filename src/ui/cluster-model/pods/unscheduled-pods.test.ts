import { expect, test } from 'vitest';
import { translatorFor } from '../../kit/i18n.ts';
import { unscheduledReasons } from './unscheduled-pods.ts';

const t = translatorFor('en');
const said = (object: unknown): readonly string[] =>
  unscheduledReasons(object).map((reason) => t.say(reason));

const podWith = (
  message: string,
  requests: Readonly<Record<string, string>> = {},
  reason = 'Unschedulable',
) => ({
  metadata: { name: 'web' },
  spec: { containers: [{ name: 'web', image: 'nginx', resources: { requests } }] },
  status: { phase: 'Pending', conditions: [{ type: 'PodScheduled', status: 'False', reason, message }] },
});
const PREEMPTION =
  ' no new claims to deallocate, preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.';

test('one reason for every node is said with what the Pod asks for', () => {
  const message = `0/3 nodes are available: 3 Insufficient cpu.${PREEMPTION}`;
  expect(said(podWith(message, { cpu: '64' }))).toEqual(['no node has 64 CPUs free']);
  expect(said(podWith(message, { cpu: '1' }))).toEqual(['no node has 1 CPU free']);
  expect(said(podWith(message, { cpu: '4500m' }))).toEqual(['no node has 4.5 CPUs free']);
  const memory = podWith('0/3 nodes are available: 3 Insufficient memory.', { memory: '32Gi' });
  expect(said(memory)).toEqual(['no node has 32Gi of memory free']);
});

test('several reasons are counted, without those of preemption', () => {
  const message = `0/3 nodes are available: 1 Insufficient cpu, 2 node(s) were unschedulable.${PREEMPTION}`;
  expect(said(podWith(message, { cpu: '4' }))).toEqual(['1 node has too little CPU', '2 are cordoned']);
});

test('what Kubernetes says in other words stays as it is', () => {
  const message = '0/3 nodes are available: 3 node(s) had volume node affinity conflict.';
  expect(said(podWith(message))).toEqual([message]);
  expect(said(podWith('no nodes available to schedule pods'))).toEqual([
    'no nodes available to schedule pods',
  ]);
});

test('an extended resource is not taken for CPU or memory', () => {
  const message = '0/3 nodes are available: 3 Insufficient memory.example.com/hbm.';
  expect(said(podWith(message))).toEqual([message]);
});

test('gates are a reason, and silence is none', () => {
  expect(said(podWith('', {}, 'SchedulingGated'))).toEqual(['held back by its scheduling gates']);
  expect(unscheduledReasons({ metadata: { name: 'web' }, status: { phase: 'Pending' } })).toEqual([]);
});
