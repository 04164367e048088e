import { expect, test } from 'vitest';
import { Session } from '../session/session.ts';
import { realEngine } from '../session/testing/real-engine.ts';
import { whenReady } from '../session/when-ready.ts';
import { memoryJournal } from '../storage/journal.ts';
import { startCluster } from './lesson-lifecycle.ts';
import { updateMergedLessonNotice } from './merged-lesson-notice.ts';
import { saveProgress } from './progress.ts';

test('the run of a merged lesson has a notice, and that of its successor with the same title has none', async () => {
  const session = new Session({
    port: realEngine(),
    frames: { nowInMs: () => 0, request: () => () => undefined },
    journal: memoryJournal(),
    seed: 1,
    preset: 'standard',
  });
  await session.start();
  await whenReady(session.store);
  const hasNotice = () => {
    updateMergedLessonNotice(session);
    return session.state.banners.some(({ id }) => id === 'merged-lesson');
  };
  await startCluster(session, 'standard', 'Who may talk to whom');
  expect(hasNotice()).toBe(true);
  await startCluster(session, 'standard', 'Cluster architecture: control plane and nodes');
  expect(hasNotice()).toBe(false);
  saveProgress('who-talks-to-whom', { branch: session.state.branch });
  expect(hasNotice()).toBe(true);
});
