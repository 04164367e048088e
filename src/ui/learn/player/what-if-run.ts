/** Opens and closes a what-if run, which tests a misconception on its own branch while the lesson waits. */
import { BOOT_UNTIL_US } from '../../../protocol/default-world.ts';
import { useSyncExternalStore } from 'react';
import { openCounterexample } from '../../../lessons/counterexamples.ts';
import type { Session } from '../../session/session.ts';
import { runFirstAction } from './run-first-action.ts';
import { resumeLesson, whenBranchShown } from '../state/lesson-lifecycle.ts';
import { saveProgress } from '../state/progress.ts';

/** A counter-world that runs beside a demo, on a branch of its own. */
export interface WhatIfRun {
  /** Id of the demo that waits meanwhile. */
  readonly demo: string;
  readonly misconception: string;
  readonly branch: string;
}

const KEY = 'kube-orrery.aside';
let known: WhatIfRun | null | undefined;
const listeners = new Set<() => void>();

/** Whatever stands in the storage: an aside, or none. */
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

function setWhatIfRun(aside: WhatIfRun | null): void {
  known = aside;
  try {
    if (aside === null) localStorage.removeItem(KEY);
    else localStorage.setItem(KEY, JSON.stringify(aside));
  } catch {
    // Storage is blocked: it holds for this page.
  }
  for (const listen of listeners) listen();
}

function subscribe(listen: () => void): () => void {
  listeners.add(listen);
  return () => listeners.delete(listen);
}

/** The counter-world that was opened last; it is told as long as its branch is shown. */
export const useWhatIfRun = (): WhatIfRun | null =>
  useSyncExternalStore(subscribe, currentWhatIfRun, currentWhatIfRun);

/** Begins the run that answers a misconception, in a fresh cluster of the same world; the demo waits where it is. */
export async function openWhatIfRun(session: Session, demo: string, misconception: string): Promise<void> {
  const scene = await openCounterexample(misconception);
  if (scene === undefined) return;
  const before = session.trace.branch;
  saveProgress(demo, { isLeft: true });
  await session.begin(scene.texts[session.state.locale].line);
  await whenBranchShown(session, (branch) => branch !== before);
  session.playhead.seek(BOOT_UNTIL_US);
  // The plate says where the reader is, and leads back.
  session.unsay('branch');
  setWhatIfRun({ demo, misconception, branch: session.trace.branch });
  session.set({ lesson: null, depth: 1, hasActed: true });
  if (!(await runFirstAction(session, scene)) && !session.state.reducedMotion) session.playhead.play();
}

/** Back to the demo, at the step where it was left; the side branch has served. */
export async function closeWhatIfRun(session: Session, { demo, branch }: WhatIfRun): Promise<void> {
  session.playhead.pause();
  await resumeLesson(session, demo);
  setWhatIfRun(null);
  session.deleteBranch(branch);
  session.unsay('branch');
}
