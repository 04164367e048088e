/**
 * Opens the lesson or moment that an embedded page's URL names. An embedded lesson asks no questions and
 * saves no progress.
 */
import { storyStepAt } from '../../ui/narration/story-step.ts';
import type { Session } from '../../ui/session/session.ts';
import { playLesson } from '../../ui/learn/player/play-lesson.ts';
import { prepareOpening } from '../../ui/lesson-state/fast-forward.ts';
import type { SharedMoment } from '../../ui/storage/shared-moment.ts';
import { goToStep } from '../steps/go-to-step.ts';
import type { EmbedContent } from './embed-content.ts';
import { openDepth } from '../../ui/session/show-evidence.ts';
import { openSharedStory } from '../steps/open-story.ts';
import { openFirstPod } from './first-pod.ts';

/**
 * Lets a session that is ready tell what its address names, and stands where that says. Unlike on the full page a lesson asks nothing and remembers nothing: who looks only
 * steps on.
 */
export async function openEmbedContent(
  session: Session,
  { moment, lesson, place }: EmbedContent,
): Promise<void> {
  if (lesson !== null) {
    session.playhead.pause();
    const title = { en: lesson.texts.en.title, 'zh-CN': lesson.texts['zh-CN'].title };
    session.set({ place: { kind: 'lesson', id: lesson.id, title, step: 1 }, hasActed: true });
    await prepareOpening(session, lesson);
    playLesson(session, lesson);
  }
  if (moment !== null) await openMomentStory(session, moment);
  else if (lesson !== null) await goToStep(session, place.step ?? 1);
  else if (place.step !== undefined) await openFirstPod(session, place.step, place.depth ?? 1);
  else session.playhead.pause();
  // An embed has no Trace tab, so both of the deeper levels open Evidence.
  const depth = moment?.view.depth ?? place.depth ?? 1;
  if (depth > 1) openDepth(session, 2);
}

async function openMomentStory(session: Session, moment: SharedMoment): Promise<void> {
  const { playhead } = session;
  playhead.pause();
  await openSharedStory(session, moment, true);
  // A reader who did not pause it would take a frozen motion for a fault.
  const { standUs = 0 } = storyStepAt(session.storySteps, playhead.us) ?? {};
  if (moment.replay !== undefined && standUs > playhead.us) playhead.seek(standUs);
}
