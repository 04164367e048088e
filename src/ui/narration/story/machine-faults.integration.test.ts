import { expect, test } from 'vitest';
import type { Action } from '../../../protocol/action.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from './testing/story-harness.ts';

test('the captions of a full disk and a clock skew name what is affected', () => {
  const { tell } = openStoryHarness();
  const t = translatorFor('en');
  const said = (action: Action) =>
    tell(action, 1)
      .slice(0, 1)
      .flatMap(({ what, why }) => [what, why].map((text) => (text ? t.say(text) : '')))
      .join(' ');
  const fill = (machine: string) => said({ kind: 'fault', fault: { kind: 'disk-full', machine } });
  expect(fill('node-1')).toBe(
    'You filled the disk of node-1. Its kubelet will report DiskPressure and evict Pods.',
  );
  expect(said({ kind: 'heal-all' })).toContain('waits five minutes');
  expect(
    said({ kind: 'fault', fault: { kind: 'clock-skew', machine: 'cp-1', offsetInSeconds: 9 } }),
  ).toContain('You skewed the clock of cp-1.');
  expect(said({ kind: 'heal-all' })).toContain('clock is correct again');
  expect(fill('cp-3')).toContain('exits on the next write. 2 of 3 remain');
  expect(fill('cp-2')).toContain('1 of 3');
});

test('a Pod does not wait for a stopped scheduler once a standby has taken over', () => {
  const { trace, act, runTo, tell } = openStoryHarness(42, 'ha+dns+standbys');
  act({ kind: 'fault', fault: { kind: 'stop', part: 'kube-scheduler/cp-1' } });
  runTo(trace.frontierUs + 25_000_000);
  const steps = tell({ kind: 'kubectl', session: 't1', line: 'kubectl run web --image=nginx' }, 1);
  expect(steps.flatMap(({ ending }) => ending ?? [])).toEqual(['done']);
});
