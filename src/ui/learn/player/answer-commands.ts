/** Answers the learner's commands at once during a lesson, instead of playing them in slow motion. */
import type { Session } from '../../session/session.ts';
import { ANSWER_MAX_IN_US, FIRST_OUTPUT_IN_US } from '../../lesson-state/learner-commands.ts';
import type { LessonNarration } from '../../lesson-state/lesson-narration.ts';

interface Callbacks {
  /** True if the action that was just sent is the lesson's own. */
  readonly isLessonAction: () => boolean;
  /** The playhead is at the answer. `wasPlaying` is from before the command, which starts playback. */
  readonly onAnswered: (wasPlaying: boolean) => void;
}

export interface CommandAnswers {
  /** True from an action of the learner until its answer is shown. */
  readonly isPending: () => boolean;
  readonly stop: () => void;
}

export function answerCommands(
  session: Session,
  reading: LessonNarration,
  { isLessonAction, onAnswered }: Callbacks,
): CommandAnswers {
  const { playhead, trace } = session;
  let wasPlaying = playhead.playing;
  let pending: { readonly atUs: number; isSent: boolean } | null = null;

  const answer = async (action: NonNullable<typeof pending>): Promise<void> => {
    const command = () =>
      reading.commands(session.wholeTrace).findLast(({ prompt }) => prompt.atUs >= action.atUs);
    const { cuts } = trace;
    await session.waitForFrontier(action.atUs + FIRST_OUTPUT_IN_US);
    if (command()?.answeredAtUs === null) await session.waitForFrontier(action.atUs + ANSWER_MAX_IN_US);
    if (pending !== action) return;
    // After an undo or a switch of branch, the command is no longer the one at the playhead.
    const untilUs = trace.cuts === cuts ? (command()?.answeredAtUs ?? null) : null;
    if (untilUs !== null && untilUs > playhead.us) playhead.seek(untilUs);
    pending = null;
    if (untilUs !== null) onAnswered(wasPlaying);
  };

  const unsubscribe = playhead.subscribe(() => {
    if (playhead.awaitsAnswer) {
      if (pending?.isSent !== false)
        pending = isLessonAction() ? null : { atUs: Math.floor(playhead.us), isSent: false };
    } else if (pending === null) wasPlaying = playhead.playing;
    else if (!pending.isSent) {
      pending.isSent = true;
      void answer(pending);
    }
  });

  return {
    isPending: () => pending !== null,
    stop: () => {
      pending = null;
      unsubscribe();
    },
  };
}
