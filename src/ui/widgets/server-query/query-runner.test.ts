import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Command } from '../../../protocol/command.ts';
import type { Update } from '../../../protocol/update.ts';
import { EngineConnection } from '../../session/engine-connection.ts';
import type { EnginePort } from '../../session/engine-port.ts';
import { TraceWindow } from '../../trace/trace-window.ts';
import { QueryRunner } from './query-runner.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function setUp() {
  const sent: Command[] = [];
  const answered: number[] = [];
  const port = { post: (command: Command) => void sent.push(command) } as EnginePort;
  const engine = new EngineConnection(port, new TraceWindow());
  const runner = new QueryRunner<number, null>(
    { ask: (command, listener) => engine.request(command, listener) },
    { commandOf: (atUs) => ({ kind: 'state-hash', atUs }), answerIn: () => null },
    ({ question }) => answered.push(question),
  );
  return {
    sent,
    answered,
    runner,
    want: (atUs: number, isPlaying = false) => runner.want({ subject: '', question: atUs }, isPlaying),
    answerLast: () => engine.notifyListeners({ kind: 'metrics', id: sent.at(-1)?.id ?? 0, answer: null }),
    restart: () => engine.notifyListeners({ kind: 'started', id: 0 } as Update),
  };
}

test('while the engine is slow, only the newest query waits, and it is sent when playback pauses', () => {
  const { want, answerLast, answered } = setUp();
  for (const atUs of [1, 2, 3]) want(atUs, true);
  answerLast();
  want(4);
  answerLast();
  expect(answered).toEqual([1, 4]);
});

test.each([[[1]], [[1, 2]]])('the last of the queries %j is answered after the engine restarts', (times) => {
  const { want, restart, answerLast, answered } = setUp();
  for (const atUs of times) want(atUs);
  restart();
  vi.runAllTimers();
  answerLast();
  expect(answered).toEqual([times.at(-1)]);
});

test('a query that is never answered does not block those after a cancel', () => {
  const { want, runner, answerLast, answered } = setUp();
  want(1);
  runner.cancel();
  want(2);
  answerLast();
  expect(answered).toEqual([2]);
});
