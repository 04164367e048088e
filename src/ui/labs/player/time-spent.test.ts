import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { splitLabFile } from '../../../labs/format/lab-file.ts';
import { OWN_LAB } from '../assignments/testing/samples.ts';
import { FakeBrowser } from '../testing/fake-browser.ts';
import { fakeTimers, type LabsTab, openTab, pass, restoreGlobals } from '../testing/labs-tab.ts';

const { source } = splitLabFile('answer.lab', OWN_LAB);
const labs = [1, 2].map((seed) => ({ id: source.id, seed, source }));

beforeEach(fakeTimers);
afterEach(restoreGlobals);

async function hiddenTab(limitInSeconds: number | null): Promise<LabsTab> {
  const tab = await openTab(new FakeBrowser({ hasLocks: true, hasBroadcasts: true }));
  await tab.start({ title: 'Exam', mode: 'exam', limitInSeconds, labs });
  await pass(2_000);
  vi.stubGlobal('document', { visibilityState: 'hidden' });
  return tab;
}

/** No timer fires in these minutes. */
async function stall(minutes: number): Promise<void> {
  vi.setSystemTime(Date.now() + minutes * 60_000);
  await pass(2_000);
}

const minutesIn = (tab: LabsTab) =>
  tab.state().tasks.map(({ attempt }) => Math.round(attempt.spentInSeconds / 60));

test('the times of the tasks add up to the exam clock, and never exceed the limit', async () => {
  const tab = await hiddenTab(3_600);
  await stall(29);
  expect(minutesIn(tab)).toEqual([29, 0]);
  tab.labs.showTask(1);
  await pass(2_000);
  vi.setSystemTime(Date.now() + 86_400_000);
  tab.labs.finishRun();
  expect(minutesIn(tab)).toEqual([29, 31]);
});

test('without a time limit, an absence counts for up to ten minutes', async () => {
  const tab = await hiddenTab(null);
  await stall(4);
  expect(minutesIn(tab)).toEqual([4, 0]);
  await stall(600);
  expect(minutesIn(tab)).toEqual([10, 0]);
});
