import { expect, test } from 'vitest';
import { goTo } from '../session/places/navigator.ts';
import { beginCluster } from '../session/places/open-cluster.ts';
import { Session } from '../session/session.ts';
import { realEngine } from '../session/testing/real-engine.ts';
import { whenReady } from '../session/when-ready.ts';
import { memoryJournal } from '../storage/journal.ts';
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
  const begin = (name: string) =>
    goTo(session, { kind: 'playground' }, (loader) => beginCluster(loader, name));
  const hasNotice = () => {
    updateMergedLessonNotice(session);
    return session.state.banners.some(({ id }) => id === 'merged-lesson');
  };
  await begin('Who may talk to whom');
  expect(hasNotice()).toBe(true);
  await begin('Cluster architecture: control plane and nodes');
  expect(hasNotice()).toBe(false);
  saveProgress('who-talks-to-whom', { branch: session.state.branch });
  expect(hasNotice()).toBe(true);
});
