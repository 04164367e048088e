import { expect, test } from 'vitest';
import type { Pod } from '../../../src/kube/types/pod.ts';
import type { Action } from '../../../src/protocol/action.ts';
import { openStoryHarness } from '../../../src/ui/narration/story/testing/story-harness.ts';

const KEY = 'pods/default/web';

test('after its node reboots, a Pod has only its new IP, and can be deleted', () => {
  const { trace, act, runTo } = openStoryHarness(1, 'standard');
  const podAfter = (action: Action) => {
    const us = trace.frontierUs + 10_000_000;
    act(action);
    runTo(us);
    return trace.objectAt(KEY, us)?.object as Pod | undefined;
  };
  const run = (line: string) => podAfter({ kind: 'kubectl', session: 't1', line });
  const before = run('kubectl run web --image=nginx:1.27');
  podAfter({ kind: 'fault', fault: { kind: 'power-off', machine: before?.spec.nodeName ?? '' } });
  const { podIP, podIPs } = podAfter({ kind: 'heal-all' })?.status ?? {};
  expect(podIP).not.toBe(before?.status?.podIP);
  expect(podIPs).toEqual([{ ip: podIP }]);
  expect(run('kubectl delete pod web --wait=false')).toBeUndefined();
});
