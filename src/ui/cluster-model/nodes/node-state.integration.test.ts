import '../texts.ts';
import { expect, test } from 'vitest';
import type { Fault } from '../../../protocol/fault.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { nodeStateAt } from './node-state.ts';
import { topologyOf } from '../components/topology.ts';

const CASES: readonly (readonly [Fault, readonly string[]])[] = [
  [{ kind: 'power-off', machine: 'node-1' }, ['no power', '', '']],
  [{ kind: 'stop', part: 'kubelet/node-2' }, ['', 'kubelet stopped', '']],
  [{ kind: 'cut', a: 'kubelet/node-3', b: '*' }, ['', '', 'unreachable']],
  [{ kind: 'cut', a: 'kernel/node-1', b: 'kernel/node-3' }, ['network: cut', '', 'network: cut']],
];

test.each(CASES)('%j is noted on the nodes that it affects', (fault, notes) => {
  const harness = openStoryHarness();
  const { trace } = harness;
  harness.act({ kind: 'fault', fault });
  harness.runTo(trace.frontierUs + 1_000_000);
  const { machines } = topologyOf(harness.roster, []);
  expect(
    machines.map((machine) => nodeStateAt(translatorFor('en'), trace, trace.frontierUs, machine).fault),
  ).toEqual(notes);
});
