import { translatorFor } from '../../kit/i18n.ts';
import { diagnosedCaption, needsDiagnosis } from '../../narration/diagnosed-caption.ts';
import { diagnosisAt, loadDiagnosis } from '../../narration/diagnosis-at.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import { runStepsOf } from '../../session/run-steps.ts';
import type { Session } from '../../session/session.ts';

const verbatim = (text: string) => ({
  code: 'takeHome.verbatim',
  params: { text: text.replaceAll('`', '') },
  sources: {},
});

/** The story as the page shows it: a run that ends with a problem names its root cause. */
export async function exportedSteps(session: Session): Promise<readonly StoryStep[]> {
  const { trace, playhead, state } = session;
  const storySteps = runStepsOf(session);
  if (!storySteps.some(needsDiagnosis)) return storySteps;
  await loadDiagnosis();
  const t = translatorFor(state.locale);
  return storySteps.map((step, index) => {
    if (!needsDiagnosis(step)) return step;
    // Some causes take seconds to show, so look at the last instant at which the caption was on screen.
    const shownToUs = Math.min(playhead.playedToUs, (storySteps[index + 1]?.atUs ?? Infinity) - 1);
    const chains = diagnosisAt(trace, Math.max(step.standUs, shownToUs))?.chains ?? [];
    const { what, why, problem } = diagnosedCaption(step, chains, t);
    return problem === undefined ? step : { ...step, what: verbatim(what), why: verbatim(t.say(why)) };
  });
}
