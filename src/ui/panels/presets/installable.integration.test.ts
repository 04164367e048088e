import { expect, test } from 'vitest';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { installablesOf } from './installable.ts';

function cluster() {
  const { trace, act, runTo } = openStoryHarness();
  const offered = () => installablesOf((key) => trace.objectAt(key, trace.frontierUs) !== undefined);
  const press = (name: string) => {
    act({ kind: 'kubectl', session: name, line: offered().find(({ addOn }) => addOn === name)?.line ?? '' });
    runTo(trace.frontierUs + 1_000_000);
  };
  const installed = () => offered().flatMap(({ addOn, verb }) => (verb === 'delete' ? [addOn] : []));
  return { press, installed };
}

test('every add-on of the panel comes with what it needs, and can be removed again', () => {
  const { press, installed } = cluster();
  expect(installed()).toEqual([]);
  for (const name of ['metrics', 'ingress', 'prometheus', 'logs']) press(name);
  expect(installed()).toEqual(['dns', 'metrics', 'ingress', 'prometheus', 'logs']);
  for (const name of installed()) press(name);
  expect(installed()).toEqual([]);
});

test('a second Prometheus is not offered beside its operator', () => {
  const offered = installablesOf((key) => key === 'deployments.apps/monitoring/prometheus-operator');
  expect(offered.map(({ addOn }) => addOn)).not.toContain('prometheus');
});
