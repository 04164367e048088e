import { expect, test } from 'vitest';
import { runUntil, scriptedPart, testKernel } from '../kernel/harness.ts';
import { inCluster } from './cluster-part.ts';

test('in one of several clusters, too, a part that is down hears later of what lasts', () => {
  const shell = scriptedPart('shell', (_, context) => context.stir('kubelet', 'changed', 'text', true));
  const kernel = testKernel([inCluster('east', shell), inCluster('east', scriptedPart('kubelet'))]);
  runUntil(kernel, 0);
  kernel.stopPart(1);
  kernel.dispatch(0, { kind: 'timer', name: 'save', data: null }, 0, false);
  kernel.startPart(1, 0);
  runUntil(kernel, 1);
  expect(kernel.states[1]).toEqual([{ kind: 'timer', name: 'changed', data: 'text' }]);
});
