import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runDialValue } from '../../src/ui/learn/dial/run-dial-value.ts';
import { localEngine } from '../../src/ui/learn/player/testing/run-lesson.ts';
import { clientsAt } from '../../src/ui/trace/traffic/responses.ts';
import { readLessonFolder } from '../build/lesson-files.ts';

const { dial, world } = readLessonFolder(
  join(import.meta.dirname, '../../src/lessons/content/rolling-update-loses-requests'),
).lesson;

/** The status codes and errors that the clients have seen, with the dial's value at this index. */
async function outcomesAt(index: number): Promise<readonly string[]> {
  if (!dial || !('subjects' in dial)) return expect.unreachable();
  const { trace, us } = await runDialValue(localEngine(), dial, world, dial.values.at(index) ?? '');
  return clientsAt(trace, us)?.answers.map(({ code }) => code) ?? [];
}

test('the longest preStop sleep of the dial loses no request', async () => {
  expect(await outcomesAt(-1)).toEqual(['200']);
});

test('the shortest preStop sleep of the dial loses some requests', async () => {
  expect(await outcomesAt(0)).toEqual(expect.arrayContaining(['200', expect.stringMatching(/^E/)]));
});
