import { afterEach, expect, test, vi } from 'vitest';
import type { LessonDraft } from '../../../lessons/format/lesson-draft.ts';
import { draftStore, replaceDraft, saveDraft } from './draft-storage.ts';

afterEach(() => void vi.unstubAllGlobals());

const titled = (title: string): LessonDraft => ({
  plan: { steps: [] },
  texts: { en: { title, line: '', said: {} } },
});

test('a draft stays stored until there is room to set it aside, and the editor warns meanwhile', () => {
  const stored = new Map<string, string>();
  let room = 1;
  const setItem = (key: string, value: string) => {
    if (!stored.has(key) && stored.size >= room) throw new Error('full');
    stored.set(key, value);
  };
  vi.stubGlobal('localStorage', { setItem });
  saveDraft(titled('Monday'));
  replaceDraft(titled('Tuesday'));
  expect([...stored.values()].join()).toContain('Monday');
  expect(draftStore.getState().isUnsaved).toBe(true);

  room = 2;
  saveDraft(titled('Wednesday'));
  expect([...stored.values()].join()).toMatch(/Wednesday.*Monday/s);
  expect(draftStore.getState().isUnsaved).toBe(false);
});
