import { expect, test } from 'vitest';
import type { Action } from '../../protocol/action.ts';
import type { ActionRouter } from './simulator-core.ts';
import { Simulator } from './simulator.ts';
import { runUntil, scriptedPart } from './testing/harness.ts';

const ACTION: Action = { kind: 'interrupt', session: 't1' };

function simulate(routeAction: ActionRouter): Simulator {
  const parts = [scriptedPart('a'), scriptedPart('b')];
  const simulator = new Simulator({
    seed: 1,
    parts,
    links: [],
    latency: () => 1,
    epochSeconds: 0,
    routeAction,
  });
  simulator.boot();
  simulator.inject(ACTION);
  runUntil(simulator, 0);
  return simulator;
}

test('an action goes to the part that the config names, with the description that it gives', () => {
  const simulator = simulate(() => ({ part: 'b', params: { line: 'stop' } }));
  expect(simulator.states).toEqual([[], [{ kind: 'action', action: ACTION }]]);
  expect(simulator.trace.events().at(-1)).toMatchObject({
    code: 'root.action',
    part: 'b',
    params: { line: 'stop' },
  });
});

test('an action without a route is an error', () => {
  expect(() => simulate(() => undefined)).toThrow('actions of kind "interrupt"');
});
