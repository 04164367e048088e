/** The user's switch between Learn and Playground. A running lesson is suspended, and resumes at its step. */
import { setMode } from '../../session/mode.ts';
import { openTerminal } from '../../session/open-terminal.ts';
import type { Session } from '../../session/session.ts';
import type { Mode } from '../../session/state.ts';

/** The lesson that was running when the user went to the Playground. */
const suspended = new WeakMap<Session, string>();
/** Switches run one after the other, because each may have to wait for the engine. */
const pending = new WeakMap<Session, Promise<void>>();

export function switchMode(session: Session, mode: Mode): Promise<void> {
  const run = () => (mode === 'playground' ? enterPlayground(session) : enterLearn(session));
  const done = (pending.get(session) ?? Promise.resolve()).then(run, run);
  pending.set(session, done);
  return done;
}

async function enterPlayground(session: Session): Promise<void> {
  const { lesson, mode } = session.state;
  if (lesson === null && mode === 'playground') return;
  if (lesson === null) suspended.delete(session);
  else {
    suspended.set(session, lesson);
    await (await import('./lesson-lifecycle.ts')).suspendLesson(session);
  }
  setMode(session, 'playground');
  openTerminal(session);
}

async function enterLearn(session: Session): Promise<void> {
  if (session.state.mode === 'learn') return;
  const lesson = suspended.get(session);
  if (lesson === undefined) return setMode(session, 'learn');
  const { isLessonSuspended, resumeLesson } = await import('./lesson-lifecycle.ts');
  if (isLessonSuspended(lesson)) await resumeLesson(session, lesson);
  else setMode(session, 'learn');
}
