import { expect, test } from 'vitest';
import type { Command } from '../../protocol/command.ts';
import { Inbox } from './inbox.ts';

const start = (preset: string, acts: number): Command => {
  const journal = Array.from({ length: acts }, (_, i) => ({ atUs: i, action: { kind: 'fault' } as never }));
  return { kind: 'start', id: 1, untilUs: 0, record: { version: 1, seed: 1, preset, journal } };
};
const run: Command = { kind: 'run', id: 2, untilUs: 5, eventsMax: 5 };
const ask: Command = { kind: 'inspect', id: 3, event: 7 };

/** An inbox whose code comes when it is let in: `first` or `soon` for each world. */
function inbox() {
  const done: string[] = [];
  const asked: string[] = [];
  const there = new Set<string>();
  const waiting = new Map<string, () => void>();
  const box = new Inbox(
    ({ kind }) => done.push(kind),
    (preset, by) => {
      const code = `${preset} ${by}`;
      if (there.has(code)) return undefined;
      asked.push(code);
      return new Promise((come) => {
        waiting.set(code, come);
      });
    },
  );
  const letIn = async (code: string) => {
    there.add(code);
    waiting.get(code)?.();
    for (let i = 0; i < 5; i += 1) await Promise.resolve();
  };
  return { box, done, asked, letIn };
}

test('a new world begins with its first code, and runs while the rest is fetched', async () => {
  const { box, done, asked, letIn } = inbox();
  box.take(start('standard', 0));
  box.take(run);
  expect(done).toEqual([]);
  await letIn('standard first');
  expect(done).toEqual(['start', 'run']);
  expect(asked).toEqual(['standard first', 'standard soon']);
});

test('whatever may need more code waits for it, and what comes behind does not overtake', async () => {
  const { box, done, letIn } = inbox();
  await letIn('standard first');
  box.take(start('standard', 0));
  box.take(ask);
  box.take(run);
  expect(done).toEqual(['start']);
  await letIn('standard soon');
  expect(done).toEqual(['start', 'inspect', 'run']);
  box.take(ask);
  expect(done).toHaveLength(4);
});

test('a session in which something was done begins when all code is there', async () => {
  const { box, done, asked, letIn } = inbox();
  box.take(start('ingress', 1));
  expect(asked).toEqual(['ingress soon']);
  await letIn('ingress soon');
  expect(done).toEqual(['start']);
});
