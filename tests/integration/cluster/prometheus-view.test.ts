import { expect, test } from 'vitest';
import { queryPrometheus } from '../../../src/engine/addons/monitoring/query-prometheus.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import type { MetricsAnswer } from '../../../src/protocol/addons/metrics.ts';
import { alertPipelineOf } from '../../../src/ui/addons/monitoring/xray/pipeline-model.ts';

const SECOND = 1_000_000;

function monitored(preset: string) {
  const world = terminal(preset);
  const answerAt = (atUs: number) =>
    world.timeline.at(atUs, (simulator) =>
      queryPrometheus(simulator, { atUs, queries: [], fromUs: 0, stepInUs: 7.5 * SECOND }),
    ) as MetricsAnswer;
  return { ...world, answerAt };
}

test('a failed node goes through scrape, rule, pending, firing and notification at the predicted times', () => {
  const { act, wait, list, answerAt } = monitored('standard+prometheus');
  const used = list<{ spec: { nodeName: string } }>('pods -n monitoring').map(({ spec }) => spec.nodeName);
  const node = ['node-1', 'node-2', 'node-3'].find((name) => !used.includes(name)) as string;
  wait(40);
  act({ kind: 'fault', fault: { kind: 'power-off', machine: node } });
  wait(150);
  const at = (us: number, about = node) => alertPipelineOf(answerAt(us), about);

  expect(at(44 * SECOND)).toMatchObject({
    target: { health: 'up', intervalInUs: 15 * SECOND },
  });
  expect(at(44 * SECOND).sources).toContainEqual({ role: 'node', targetCount: 6 });

  const pending = at(90 * SECOND, '');
  expect(pending).toMatchObject({
    target: { labels: { instance: node } },
    alert: { state: 'pending' },
  });
  expect(at(pending.firesAtUs - SECOND).alert?.state).toBe('pending');
  const firing = at(pending.firesAtUs + SECOND);
  expect(firing).toMatchObject({
    alert: { state: 'firing' },
    firesAtUs: pending.firesAtUs,
  });
  expect(firing.notice?.toldAtUs).toBeGreaterThan(pending.firesAtUs + SECOND);

  const healthy = used[0] as string;
  expect(at(190 * SECOND, healthy)).toMatchObject({ target: { health: 'up' }, alert: undefined });
  expect(at(190 * SECOND, 'NodeNotReady')).toMatchObject({
    rule: { name: 'NodeNotReady' },
    alert: { state: 'firing' },
  });
  expect(at(190 * SECOND, 'no-such-job')).toMatchObject({
    target: undefined,
    alert: undefined,
  });
});
