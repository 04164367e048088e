import { expect, test } from 'vitest';
import { runUntil, scriptedPart, testSimulator } from '../../sim/testing/harness.ts';
import { inCluster } from './cluster-part.ts';

test('in one of several clusters, too, a part that is down hears later of what lasts', () => {
  const shell = scriptedPart('shell', (_, context) => context.stir('kubelet', 'changed', 'text', true));
  const simulator = testSimulator([inCluster('east', shell), inCluster('east', scriptedPart('kubelet'))]);
  runUntil(simulator, 0);
  simulator.stopPart(1);
  simulator.dispatch(0, { kind: 'timer', name: 'save', data: null }, 0, false);
  simulator.startPart(1, 0);
  runUntil(simulator, 1);
  expect(simulator.states[1]).toEqual([{ kind: 'timer', name: 'changed', data: 'text' }]);
});
