/** Opens and closes a what-if run, which tests a misconception on its own branch while the lesson waits. */
import { BOOT_UNTIL_US } from '../../../protocol/default-world.ts';
import { useSyncExternalStore } from 'react';
import { openCounterexample } from '../../../lessons/counterexamples.ts';
import type { Session } from '../../session/session.ts';
import { runFirstAction } from './run-first-action.ts';
import { resumeLesson, whenBranchShown } from '../../lesson-state/lesson-lifecycle.ts';
import { saveProgress } from '../../lesson-state/progress.ts';

/** A what-if run, on a branch of its own beside the lesson. */
export interface WhatIfRun {
  /** The ID of the paused lesson. The key is stored in the browser, so it keeps its name. */
  readonly demo: string;
  readonly misconception: string;
  readonly branch: string;
}

const KEY = 'kube-orrery.aside';
let known: WhatIfRun | null | undefined;
const listeners = new Set<() => void>();

/** The stored what-if run, if there is a valid one. */
function saved(): WhatIfRun | null {
  try {
    const value: unknown = JSON.parse(localStorage.getItem(KEY) ?? 'null');
    if (typeof value !== 'object' || value === null) return null;
    const { demo, misconception, branch } = value as Readonly<Record<string, unknown>>;
    return typeof demo === 'string' && typeof misconception === 'string' && typeof branch === 'string'
      ? { demo, misconception, branch }
      : null;
  } catch {
    return null;
  }
}

const currentWhatIfRun = (): WhatIfRun | null => {
  if (known === undefined) known = saved();
  return known;
};

function setWhatIfRun(whatIf: WhatIfRun | null): void {
  known = whatIf;
  try {
    if (whatIf === null) localStorage.removeItem(KEY);
    else localStorage.setItem(KEY, JSON.stringify(whatIf));
  } catch {
    // Storage is blocked: it holds for this page.
  }
  for (const listen of listeners) listen();
}

function subscribe(listen: () => void): () => void {
  listeners.add(listen);
  return () => listeners.delete(listen);
}

/** The what-if run that was opened last. It is narrated while its branch is shown. */
export const useWhatIfRun = (): WhatIfRun | null =>
  useSyncExternalStore(subscribe, currentWhatIfRun, currentWhatIfRun);

/** Pauses the lesson and starts the run that tests a misconception, in a fresh cluster of the same world. */
export async function openWhatIfRun(
  session: Session,
  lessonId: string,
  misconception: string,
): Promise<void> {
  const scene = await openCounterexample(misconception);
  if (scene === undefined) return;
  const before = session.trace.branch;
  saveProgress(lessonId, { isLeft: true });
  await session.begin(scene.texts[session.state.locale].line);
  await whenBranchShown(session, (branch) => branch !== before);
  session.playhead.seek(BOOT_UNTIL_US);
  // The plate says where the reader is, and leads back.
  session.unsay('branch');
  setWhatIfRun({ demo: lessonId, misconception, branch: session.trace.branch });
  session.set({ lesson: null, depth: 1, hasActed: true });
  if (!(await runFirstAction(session, scene)) && !session.state.reducedMotion) session.playhead.play();
}

/** Resumes the lesson at the step where it was left, and deletes the what-if branch. */
export async function closeWhatIfRun(session: Session, { demo: lessonId, branch }: WhatIfRun): Promise<void> {
  session.playhead.pause();
  await resumeLesson(session, lessonId);
  setWhatIfRun(null);
  session.deleteBranch(branch);
  session.unsay('branch');
}
