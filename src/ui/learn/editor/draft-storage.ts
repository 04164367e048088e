/** Saves the lesson draft in the browser so that it survives a reload. */
import type { LessonDraft } from '../../../lessons/format/lesson-draft.ts';
import { readDraft, writeDraft } from '../../../lessons/format/lesson-draft.ts';

const KEY = 'kube-orrery.lesson-draft';

/** The draft of the last visit; null if there is none. */
export function loadDraft(): LessonDraft | null {
  try {
    const content = localStorage.getItem(KEY);
    return content === null ? null : readDraft(KEY, content).draft;
  } catch {
    return null;
  }
}

/** Keeps the draft over a reload, where the browser lets it. */
export function saveDraft(draft: LessonDraft): void {
  try {
    localStorage.setItem(KEY, writeDraft(draft));
  } catch {
    // The draft is here as long as the page, and can be saved as a file.
  }
}
