/** Runs the first action of a what-if run, which has no opening question. */
import { toEngineAction } from '../../../lessons/format/lesson-action.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import type { Session } from '../../session/session.ts';

/** A lesson goes on behind what it has told, and a counter-world has no question to begin with: its first act is done for it. False where there is none. */
export async function runFirstAction(session: Session, { steps }: Lesson): Promise<boolean> {
  const first = steps[0]?.acts[0];
  if (first !== undefined) await session.actAsIs(toEngineAction(first, []));
  return first !== undefined;
}
