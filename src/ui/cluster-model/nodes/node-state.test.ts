import { expect, test } from 'vitest';
import { translatorFor } from '../../kit/i18n.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { nodeStateAt } from './node-state.ts';

const MACHINE = { name: 'node-1', kubelet: 'kubelet/node-1', runtime: undefined, proxy: undefined };
const HEALTHY = { word: 'Ready', isOff: false, isHeard: true, isStale: false, isCordoned: false };

function stateOf({ ready = 'True', unschedulable = false, kubelet = 'ready' }) {
  const object = { spec: { unschedulable }, status: { conditions: [{ type: 'Ready', status: ready }] } };
  const trace = {
    faultsAt: () => [],
    viewStateAt: () => ({ status: kubelet }),
    objectAt: () => ({ object }),
  };
  return nodeStateAt(translatorFor('en'), trace as unknown as TraceWindow, 0, MACHINE);
}

test.each([
  [{}, {}],
  [{ unschedulable: true }, { isCordoned: true }],
  [{ ready: 'False' }, { word: 'NotReady' }],
  [{ kubelet: 'stopped' }, { isHeard: false, isStale: true }],
  [
    { kubelet: 'stopped', ready: 'Unknown' },
    { word: 'NotReady', isHeard: false },
  ],
])('a node with %j differs from a healthy one by %j', (node, difference) => {
  expect(stateOf(node)).toMatchObject({ ...HEALTHY, ...difference });
});
