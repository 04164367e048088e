import { expect, test } from 'vitest';
import { type RandomStream, streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import { autoscalerDefaults } from '../../../../kube/schema/defaults/workloads.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import type { MetricSpec } from '../../../../kube/types/autoscaling.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { afterRescale, beginHistory, decideByMetrics, decideWithoutMetrics, SETTINGS } from './decision.ts';
import type { MetricReading } from './metric.ts';
import type { PodMetrics } from './pod-groups.ts';
import { tolerancesOf } from './tolerance.ts';
import type { Autoscaler, History } from './types.ts';

const EPOCH_SECONDS = 1_800_000_000;
const ROUND_IN_US = 15_000_000;

const SPECS: readonly MetricSpec[] = [
  { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } } },
  { type: 'Resource', resource: { name: 'memory', target: { type: 'AverageValue', averageValue: '10Mi' } } },
  {
    type: 'ContainerResource',
    containerResource: {
      name: 'cpu',
      container: 'c',
      target: { type: 'Utilization', averageUtilization: 80 },
    },
  },
  { type: 'Pods', pods: { metric: { name: 'qps' }, target: { type: 'AverageValue', averageValue: '5' } } },
  { type: 'External', external: { metric: { name: 'queue' }, target: { type: 'Value', value: '30' } } },
  {
    type: 'External',
    external: { metric: { name: 'queue' }, target: { type: 'AverageValue', averageValue: '3' } },
  },
  {
    type: 'Object',
    object: {
      describedObject: { kind: 'Service', name: 's' },
      metric: { name: 'hits' },
      target: { type: 'Value', value: '9' },
    },
  },
];

function policies(dice: RandomStream): object {
  return {
    selectPolicy: dice.pick(['Max', 'Min', 'Disabled']),
    stabilizationWindowSeconds: dice.pick([0, 30, 300]),
    policies: [
      { type: 'Pods', value: dice.between(1, 5), periodSeconds: dice.pick([15, 60]) },
      { type: 'Percent', value: dice.between(1, 200), periodSeconds: dice.pick([15, 60]) },
    ],
  };
}

function autoscaler(dice: RandomStream): Autoscaler {
  const minReplicas = dice.between(1, 4);
  const spec = {
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
    minReplicas,
    maxReplicas: minReplicas + dice.between(0, 20),
    metrics: Array.from({ length: dice.between(1, 3) }, () => dice.pick(SPECS)),
    ...(dice.next() < 0.5 ? { behavior: { scaleUp: policies(dice), scaleDown: policies(dice) } } : {}),
  };
  const metadata = { namespace: 'default', name: 'web' };
  return autoscalerDefaults({
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata,
    spec,
  }) as Autoscaler;
}

function podAt(i: number, dice: RandomStream): Pod {
  const since = timeText(-dice.between(0, 900) * 1_000_000, EPOCH_SECONDS);
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `web-${i}`, ...(dice.next() < 0.1 ? { deletionTimestamp: since } : {}) },
    spec: {
      containers: [{ name: 'c', image: 'i', resources: { requests: { cpu: '100m', memory: '20Mi' } } }],
    },
    status: {
      phase: dice.pick(['Running', 'Running', 'Running', 'Pending', 'Failed']),
      startTime: since,
      conditions: [
        { type: 'Ready', status: dice.pick(['True', 'True', 'False']), lastTransitionTime: since },
      ],
    },
  };
}

function reading({ type }: MetricSpec, count: number, atUs: number, dice: RandomStream): MetricReading {
  if (dice.next() < 0.15) return { error: 'not there' };
  if (type === 'External' || type === 'Object') return BigInt(dice.between(0, 300_000));
  const metrics: [string, { value: bigint; atUs: number; windowInUs: number }][] = [];
  for (let i = 0; i < count; i += 1)
    if (dice.next() < 0.9)
      metrics.push([
        `web-${i}`,
        { value: BigInt(dice.between(0, 60_000_000)), atUs, windowInUs: ROUND_IN_US },
      ]);
  return new Map(metrics) satisfies PodMetrics;
}

test('whatever is measured: never beyond the limits, never down while a metric is missing, never against a disabled direction', () => {
  const dice = new WordStream(new Int32Array(streamSeed(7, 'autoscaler')), 0);
  for (let run = 0; run < 40; run += 1) {
    const hpa = autoscaler(dice);
    const { minReplicas = 1, maxReplicas = 0, metrics = [], behavior } = hpa.spec;
    let current = dice.between(minReplicas, maxReplicas);
    let history: History = beginHistory(current, 0);
    for (let round = 1; round < 12; round += 1) {
      const nowUs = round * ROUND_IN_US;
      expect(decideWithoutMetrics(hpa, current, history)).toBeUndefined();
      const unixUs = EPOCH_SECONDS * 1_000_000 + nowUs;
      const subject = {
        pods: Array.from({ length: current }, (_, i) => podAt(i, dice)),
        wanted: current,
        present: current,
        tolerances: tolerancesOf(hpa, SETTINGS),
        settings: SETTINGS,
        unixUs,
      };
      const readings = metrics.map((metric) => reading(metric, current, unixUs, dice));
      const decision = decideByMetrics(hpa, subject, metrics, readings, history, nowUs);
      ({ history } = decision);
      const { replicas = current, complaints } = decision;
      expect(replicas).toBeGreaterThanOrEqual(minReplicas);
      expect(replicas).toBeLessThanOrEqual(maxReplicas);
      expect(decision.rescale === undefined).toBe(replicas === current);
      expect(decision.metrics).toHaveLength(metrics.length);
      if (complaints.length > 0) expect(replicas).toBeGreaterThanOrEqual(current);
      if (behavior?.scaleUp?.selectPolicy === 'Disabled') expect(replicas).toBeLessThanOrEqual(current);
      if (behavior?.scaleDown?.selectPolicy === 'Disabled') expect(replicas).toBeGreaterThanOrEqual(current);
      history = afterRescale(hpa, history, current, replicas, nowUs);
      current = replicas;
    }
    expect(history.recommendations.length).toBeLessThan(25);
  }
});
