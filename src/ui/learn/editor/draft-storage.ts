/** Saves the lesson draft in the browser so that it survives a reload. */
import { createStore } from 'zustand/vanilla';
import type { LessonDraft } from '../../../lessons/format/lesson-draft.ts';
import { readDraft, writeDraft } from '../../../lessons/format/lesson-draft.ts';
import { followStorage } from '../../storage/follow-storage.ts';

const KEY = 'kube-orrery.lesson-draft';

/** The draft of the last visit; null if there is none. */
function loadDraft(): LessonDraft | null {
  try {
    const content = localStorage.getItem(KEY);
    return content === null ? null : readDraft(KEY, content).draft;
  } catch {
    return null;
  }
}

export const draftStore = createStore(() => ({ draft: loadDraft(), isUnsaved: false }));

// Otherwise an edit in this tab would save a stale copy over the other tab's edits.
followStorage(KEY, () =>
  draftStore.setState(({ draft, isUnsaved }) => ({ draft: isUnsaved ? draft : (loadDraft() ?? draft) })),
);

export function saveDraft(draft: LessonDraft): void {
  try {
    localStorage.setItem(KEY, writeDraft(draft));
    draftStore.setState({ draft, isUnsaved: false });
  } catch {
    draftStore.setState({ draft, isUnsaved: true });
  }
}
