/**
 * Text in vi or nano that is not written yet. Unlike the Editor's, it cannot be saved early: the student may still
 * discard it, and a kubelet would act on half a manifest. So it waits beside the attempt until the task ends.
 */
import type { Attempt } from '../../../labs/attempt.ts';
import type { Lab } from '../../../labs/format/lab.ts';
import type { Action } from '../../../protocol/action.ts';
import { unwrittenTextOf } from '../../panels/terminal/editor/file-buffer.ts';
import { isTooLarge } from '../../session/file-edits.ts';
import { draftsOf } from '../../session/session-drafts.ts';
import type { Session } from '../../session/session.ts';
import { currentTask, type LabTask, updateTask } from '../state/store.ts';

/** No editor is closed, because that would apply a `kubectl edit` or run the rest of the line. */
export function recordUnwritten(session: Session, lab: Lab, atUs: number): void {
  const task = currentTask();
  const detail = session.trace.viewStateAt('kubectl', atUs)?.detail;
  if (task?.lab !== lab || task.attempt.isSubmitted || detail?.kind !== 'kubectl') return;
  const drafts = draftsOf(session);
  const unwritten = detail.sessions.flatMap(({ id, editor }): readonly Action[] => {
    if (editor === undefined || editor.path === '' || editor.appliesOnClose) return [];
    const text = unwrittenTextOf(editor, drafts);
    if (text === undefined || isTooLarge(text)) return [];
    return [{ kind: 'editor', session: id, save: { path: editor.path, text }, closes: false }];
  });
  // Until the drafts have arrived, only the saved run knows the text.
  if (unwritten.length === 0 && !drafts.hasArrived) return;
  if (JSON.stringify(unwritten) !== JSON.stringify(task.unwritten ?? []))
    updateTask(lab, () => ({ unwritten }));
}

/** The attempt with each combination of the unwritten files: all of them first, and none last. */
export function attemptsWithUnwritten({ attempt, unwritten = [] }: LabTask): readonly Attempt[] {
  const withSave = (one: Attempt, action: Action): Attempt => ({
    ...one,
    actions: [...one.actions, { atUs: one.endUs, action }],
  });
  return unwritten.reduce((all, action) => all.flatMap((one) => [withSave(one, action), one]), [attempt]);
}

export const hasUnwritten = ({ unwritten = [] }: LabTask): boolean => unwritten.length > 0;
