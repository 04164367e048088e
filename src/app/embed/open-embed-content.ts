/**
 * Opens the lesson or moment that an embedded page's URL names. An embedded lesson asks no questions and
 * saves no progress.
 */
import { storyStepAt } from '../../ui/narration/story-step.ts';
import type { Session } from '../../ui/session/session.ts';
import { playLesson } from '../../ui/learn/player/play-lesson.ts';
import { prepareOpening } from '../../ui/lesson-state/fast-forward.ts';
import { goToStep } from '../steps/go-to-step.ts';
import type { EmbedContent } from './embed-content.ts';
import { showLiveMoment } from './live-moment.ts';

/**
 * Lets a session that is ready tell what its address names, and stands where that says. Unlike on the full page a lesson asks nothing and remembers nothing: who looks only
 * steps on.
 */
export async function openEmbedContent(
  session: Session,
  { moment, lesson, place, isLive }: EmbedContent,
): Promise<void> {
  if (lesson !== null) {
    session.playhead.pause();
    const title = { en: lesson.texts.en.title, 'zh-CN': lesson.texts['zh-CN'].title };
    session.set({ place: { kind: 'lesson', id: lesson.id, title, step: 1 }, hasActed: true });
    await prepareOpening(session, lesson);
    playLesson(session, lesson);
  }
  if (moment?.replay !== undefined) {
    const { resumeReplay } = await import('../../ui/panels/transport/start-replay.ts');
    // An embed has no button that would start the replay again.
    await resumeReplay(session, moment, { staysOpen: true });
    // A reader who did not pause it would take a frozen motion for a fault.
    const { standUs = 0 } = storyStepAt(session.storySteps, session.playhead.us) ?? {};
    if (session.state.replay !== null && standUs > session.playhead.us) session.playhead.seek(standUs);
    return;
  }
  if (isLive) return showLiveMoment(session);
  const step = place.step ?? (lesson !== null && moment === null ? 1 : 0);
  if (step === 0) return;
  // Without a lesson the story is that of the first Pod.
  if (!session.state.hasActed) {
    await session.runFirstPod();
    await answered(session);
  }
  await goToStep(session, step);
}

/** Until the engine has taken the act, the story is that of a cluster in which nothing was done. */
function answered(session: Session): Promise<void> {
  const { trace } = session;
  const { cuts } = trace;
  return new Promise((done) => {
    const stop = trace.subscribe(() => {
      if (trace.cuts === cuts) return;
      stop();
      done();
    });
  });
}
