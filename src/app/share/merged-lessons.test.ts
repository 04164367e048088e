import { describe, expect, test } from 'vitest';
import { mergedStepNumber, openLesson } from '../../lessons/catalog.ts';
import { formerTitlesOf } from '../../lessons/former-titles.ts';
import { MERGED_LESSONS } from '../../lessons/merged-lessons.ts';
import { readProgressFile } from '../../ui/learn/index/progress-file.ts';
import { readPlaylist } from '../../ui/lecture/playlist/playlist-file.ts';
import { findBrokenReferences } from '../../ui/lecture/playlist/references.ts';
import { resolveEmbedContent } from '../embed/embed-content.ts';
import { NUMBERED_STEPS } from './testing/numbered-steps.ts';

describe.each([...MERGED_LESSONS])('%s', (id, { into, steps }) => {
  test('is gone, and its runs are still recognized', async () => {
    expect(await openLesson(id)).toBeUndefined();
    expect(formerTitlesOf(id).length).toBeGreaterThanOrEqual(2);
  });

  test('each released number leads to the step that covers it', async () => {
    const lesson = await openLesson(into);
    const released = NUMBERED_STEPS[id]?.split(' ') ?? [];
    const found = released.map((_, i) => lesson?.steps[mergedStepNumber(id, i + 1, true) - 1]?.text);
    expect(found).toEqual(released.map((step) => steps[step] ?? 'missing'));
    expect(mergedStepNumber(id, released.length + 1, true)).toBe(0);
  });

  test('any range of its steps still plays in a playlist', async () => {
    const ids = Object.keys(steps);
    const items = ids.map((from, i) => `  - { lesson: ${id}, from: ${from}, to: ${ids[i + 1] ?? from} }`);
    const { playlist } = readPlaylist(
      'old.yaml',
      ['playlist: 1', 'title: Old', 'items:', ...items].join('\n'),
    );
    expect(playlist && (await findBrokenReferences(playlist))).toEqual(ids.map(() => null));
  });
});

test('an embedded merged lesson opens the step that covers its own', async () => {
  const { lesson, place, problems } = await resolveEmbedContent('lesson=four-are-no-safer&step=5');
  expect([lesson?.id, lesson?.steps[(place.step ?? 0) - 1]?.text, problems]).toEqual([
    'etcd-loses-members',
    'no-majority',
    [],
  ]);
});

test('progress in a merged lesson counts for the one that replaces it, and is kept', async () => {
  const lessons = { 'who-talks-to-whom': { done: true, step: 18 }, 'watch-from-the-past': { step: 12 } };
  const progress = readProgressFile(JSON.stringify({ kind: 'kube-orrery.lessons', version: 1, lessons }));
  const { step = 0, isDone } = progress['etcd-v2-and-v3'] ?? {};
  expect([(await openLesson('etcd-v2-and-v3'))?.steps[step - 1]?.text, isDone]).toEqual(['rejected', false]);
  expect([progress['power-on']?.isDone, progress['who-talks-to-whom']?.isDone]).toEqual([true, true]);
});
