import { expect, test } from 'vitest';
import { type Due, DueQueue } from './heap.ts';

interface Entry extends Due {
  readonly name: string;
}

test('replace visits only replaceable entries, however far off, and keeps their order', () => {
  const queue = new DueQueue<Entry>(({ name }) => name.startsWith('message'));
  const dues = { timer: 5, message: 9e6, timeout: 5e6 };
  for (const [name, dueUs] of Object.entries(dues)) queue.push({ name, dueUs, sequence: queue.size });
  const mark = (entry: Entry) => ({ ...entry, name: `${entry.name}!` });
  queue.replace(mark);
  queue.load(queue.save());
  queue.replace(mark);
  expect([1, 2, 3].map(() => queue.pop()?.name)).toEqual(['timer', 'timeout', 'message!!']);
});
