import { expect, test } from 'vitest';
import type { Experiment } from '../../../protocol/experiment.ts';
import type { Update } from '../../../protocol/update.ts';
import type { DisposableEngine } from '../../session/engine-port.ts';
import { createDialStore, runDial } from './dial-runs.ts';

const EXPERIMENTS = Array.from({ length: 4 }, () => ({}) as Experiment);
const DONE: Update = { kind: 'experiment', id: 0, samples: [[1]] };

function fakeEngines() {
  const log: (number | string)[] = [];
  let listen: (update: Update) => void = () => undefined;
  const connect = (): DisposableEngine => {
    log.push('connect');
    return {
      post: ({ id }) => void log.push(id),
      onUpdate: (fn) => void (listen = fn),
      respawn: () => undefined,
      end: () => void log.push('end'),
    };
  };
  return { log, connect, answer: (update: Update) => listen(update) };
}

test('the chosen value runs next, each value runs once, and then the engine ends', () => {
  const { log, connect, answer } = fakeEngines();
  const store = createDialStore(4, 1);
  runDial(store, EXPERIMENTS, connect);
  store.setState({ chosen: 3 });
  for (const _ of EXPERIMENTS) answer(DONE);
  runDial(store, EXPERIMENTS, connect);
  expect(log).toEqual(['connect', 1, 3, 2, 0, 'end']);
});

test('a broken engine fails one value and is replaced, and answers after the end are ignored', () => {
  const { log, connect, answer } = fakeEngines();
  const store = createDialStore(4, 0);
  const end = runDial(store, EXPERIMENTS, connect);
  answer({ kind: 'broken', message: 'oops', stack: '' });
  end();
  answer(DONE);
  expect(log).toEqual(['connect', 0, 'end', 'connect', 1, 'end']);
  expect(store.getState().results).toEqual([{ error: 'oops' }, undefined, undefined, undefined]);
});
