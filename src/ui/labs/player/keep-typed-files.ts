/** The grader reads the disk, and time can run out while the student is away. So the Editor's text is saved early. */
import type { Lab } from '../../../labs/format/lab.ts';
import { canSaveInLab, fileEditsOf, saveInLab } from '../../session/file-edits.ts';
import { isPlaceReady } from '../../session/place.ts';
import type { Session } from '../../session/session.ts';
import { isEngineUp } from '../../session/state.ts';
import { updateAttempt } from '../state/store.ts';

/** For an attempt or a session that ends at once, and cannot wait for the save. */
export function keepTypedFiles(session: Session, lab: Lab): void {
  const edits = fileEditsOf(session);
  const action = edits.saveAction;
  if (action === undefined) return;
  updateAttempt(lab, ({ actions, endUs }) => ({ actions: [...actions, { atUs: endUs, action }] }));
  void edits.save();
}

/** Neither Back nor a hidden tab takes the focus from the Editor. Returns a function that stops listening. */
export function saveFilesOnLeaving(session: Session, lab: Lab): () => void {
  const saveIfHidden = () => document.hidden && saveInLab(session);
  window.addEventListener('visibilitychange', saveIfHidden);
  const unsubscribe = session.page.store.subscribe((state, before) => {
    const isLeaving = isPlaceReady(before) && !isPlaceReady(state);
    if (isLeaving && isEngineUp(session.state) && canSaveInLab(session)) keepTypedFiles(session, lab);
  });
  return () => {
    window.removeEventListener('visibilitychange', saveIfHidden);
    unsubscribe();
  };
}
