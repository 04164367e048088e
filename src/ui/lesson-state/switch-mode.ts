/** The user's switch between Learn and Playground. A running lesson is suspended, and resumes at its step. */
import { setMode } from '../session/mode.ts';
import { openTerminal, showsPrompt } from '../session/open-terminal.ts';
import { setPace } from '../session/pace.ts';
import type { Session } from '../session/session.ts';
import type { Mode } from '../session/state.ts';

/** Switches run one after the other, because each may have to wait for the engine. */
const pending = new WeakMap<Session, Promise<void>>();

/** Takes the first page's cluster along into the Playground. The first page supplies it. */
export const firstPageExits = new WeakMap<Session, () => Promise<void>>();

export function switchMode(session: Session, mode: Mode): Promise<void> {
  const run = () => (mode === 'playground' ? enterPlayground(session) : enterLearn(session));
  const done = (pending.get(session) ?? Promise.resolve()).then(run, run);
  pending.set(session, done);
  return done;
}

async function enterPlayground(session: Session): Promise<void> {
  if (session.state.isOnFirstPage) await firstPageExits.get(session)?.();
  session.set({ isOnFirstPage: false });
  const { lesson, mode } = session.state;
  if (lesson === null && mode === 'playground') return;
  writeSuspended(lesson);
  if (lesson !== null) await (await import('./lesson-lifecycle.ts')).suspendLesson(session);
  // The page can open in the Playground on a lesson's branch; leaving that branch has paused it.
  if (mode === 'playground') setPace(session, 'live');
  else setMode(session, 'playground');
  if (!showsPrompt(session.state)) openTerminal(session);
}

async function enterLearn(session: Session): Promise<void> {
  if (session.state.mode === 'learn') return showHome(session);
  const lesson = readSuspended();
  if (lesson === null) return showHome(session);
  const { isLessonSuspended, resumeLesson } = await import('./lesson-lifecycle.ts');
  if (isLessonSuspended(lesson)) await resumeLesson(session, lesson);
  else showHome(session);
}

function showHome(session: Session): void {
  setMode(session, 'learn');
  const { lesson, presenting } = session.state;
  session.set({ isOnLearnHome: lesson === null && presenting === null });
  if (session.state.isOnLearnHome) session.playhead.pause();
}

/** The lesson that was running when the user went to the Playground. It survives a reload of this tab. */
const SUSPENDED_KEY = 'kube-orrery.suspended-lesson';
let suspended: string | null = null;

function writeSuspended(lesson: string | null): void {
  suspended = lesson;
  try {
    if (lesson === null) sessionStorage.removeItem(SUSPENDED_KEY);
    else sessionStorage.setItem(SUSPENDED_KEY, lesson);
  } catch {
    // Storage is blocked: the variable lasts until the next reload.
  }
}

function readSuspended(): string | null {
  try {
    return suspended ?? sessionStorage.getItem(SUSPENDED_KEY);
  } catch {
    return null;
  }
}
