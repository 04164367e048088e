/** Saves the lesson draft, and the one that it replaced, in the browser so that they survive a reload. */
import { createStore } from 'zustand/vanilla';
import type { LessonDraft } from '../../../lessons/format/lesson-draft.ts';
import { readDraft, writeDraft } from '../../../lessons/format/lesson-draft.ts';
import { followStorage } from '../../storage/follow-storage.ts';

const KEY = 'kube-orrery.lesson-draft';
const PREVIOUS_KEY = 'kube-orrery.previous-lesson-draft';

/** A draft of the last visit; null if there is none. */
function loadDraft(key: string): LessonDraft | null {
  try {
    const content = localStorage.getItem(key);
    return content === null ? null : readDraft(key, content).draft;
  } catch {
    return null;
  }
}

export const draftStore = createStore(() => ({
  draft: loadDraft(KEY),
  previous: loadDraft(PREVIOUS_KEY),
  /** The draft is still as it came from a file or a session. */
  isUnedited: false,
  isUnsaved: false,
  /** The draft before each of the latest changes to its steps. Editing a text ends the offer to undo them. */
  undoable: [] as readonly LessonDraft[],
}));

// Otherwise an edit in this tab would save a stale copy over the other tab's edits.
followStorage(KEY, () =>
  draftStore.setState(({ draft, previous, isUnsaved }) =>
    isUnsaved
      ? {}
      : {
          draft: loadDraft(KEY) ?? draft,
          previous: loadDraft(PREVIOUS_KEY) ?? previous,
          isUnedited: false,
          undoable: [],
        },
  ),
);

/** False if the browser refuses. */
function store(key: string, draft: LessonDraft): boolean {
  try {
    localStorage.setItem(key, writeDraft(draft));
    return true;
  } catch {
    return false;
  }
}

/** The previous draft, until the browser has stored it. Its only stored copy is still under `KEY`. */
let unstored: LessonDraft | null = null;

export function saveDraft(draft: LessonDraft, undoable: readonly LessonDraft[] = []): void {
  if (unstored !== null && store(PREVIOUS_KEY, unstored)) unstored = null;
  const isUnsaved = unstored !== null || !store(KEY, draft);
  draftStore.setState({ draft, isUnedited: false, isUnsaved, undoable });
}

/** A change to the steps can drop texts, or settings from a file that no field offers, so it can be undone. */
export function editDraft(next: LessonDraft): void {
  const { draft, undoable } = draftStore.getState();
  saveDraft(next, draft === null || draft.plan === next.plan ? [] : [...undoable, draft]);
}

export function undoEdit(): void {
  const { undoable } = draftStore.getState();
  const before = undoable.at(-1);
  if (before !== undefined) saveDraft(before, undoable.slice(0, -1));
}

function setAside(previous: LessonDraft | null): void {
  unstored = previous;
  draftStore.setState({ previous });
}

/** The draft that `replaceDraft` would discard now, if any. */
export function draftAtRisk(): LessonDraft | null {
  const { previous, isUnedited } = draftStore.getState();
  return isUnedited ? null : previous;
}

/** Starts another draft. One that nobody has edited does not displace the previous one. */
export function replaceDraft(next: LessonDraft): void {
  const { draft, previous, isUnedited } = draftStore.getState();
  if (!isUnedited || previous === null) setAside(draft);
  saveDraft(next);
  draftStore.setState({ isUnedited: true });
}

/** Swaps the two drafts, so that neither is lost. */
export function restorePreviousDraft(): void {
  const { draft, previous } = draftStore.getState();
  if (previous === null) return;
  setAside(draft);
  saveDraft(previous);
}
