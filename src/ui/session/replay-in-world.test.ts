import { expect, test } from 'vitest';
import type { Action } from '../../protocol/action.ts';
import { actionsToReplay } from './replay-in-world.ts';

const line = (text: string): Action => ({ kind: 'kubectl', session: 't1', line: text });

test('what was made goes along, and what was asked in a Pod that has a name of its own', () => {
  const acts: readonly Action[] = [
    line('kubectl create deployment web --image=nginx'),
    line('kubectl get pods'),
    line('kubectl run c --image=busybox -- sleep 3600'),
    { kind: 'fault', fault: { kind: 'power-off', machine: 'node-3' } },
    line('kubectl exec -it c -- wget http://web'),
    line('kubectl exec web-7d876db474-pqb4v -- hostname'),
  ];
  const taken = actionsToReplay(acts.map((action, i) => ({ atUs: i, action })));
  expect(taken.map(({ atUs }) => atUs)).toEqual([0, 2, 4]);
});
