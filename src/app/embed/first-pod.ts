/** The story of an embed that names no lesson. */
import type { Depth } from '../../ui/narration/depth.ts';
import { storyStepAt } from '../../ui/narration/story-step.ts';
import { storyOf } from '../../ui/narration/story.ts';
import { latestPromptAt } from '../../ui/session/player/chapters.ts';
import { whenApplied } from '../../ui/session/player/load-chapter.ts';
import type { Session } from '../../ui/session/session.ts';

export async function playFirstPod(session: Session, atUs?: number): Promise<void> {
  const { playhead, player, wholeTrace } = session;
  await session.runFirstPod();
  playhead.pause();
  await whenApplied(session);
  const prompt = latestPromptAt(wholeTrace, playhead.us);
  if (prompt !== undefined) await player.play([prompt], { staysOpen: true, atUs });
}

/** Published addresses count the narrator's captions. This opens the step that contains that caption's instant. */
export async function openFirstPod(session: Session, number: number, depth: Depth): Promise<void> {
  await playFirstPod(session, 0);
  const captions = storyOf(session.trace, depth).filter(({ event }) => event !== 0);
  const us = (captions[number - 1] ?? captions.at(-1))?.standUs ?? 0;
  const steps = session.state.replay?.story.steps ?? [];
  const step = number >= captions.length ? steps.at(-1) : (storyStepAt(steps, us) ?? steps[0]);
  if (step !== undefined) session.playhead.seek(step.standUs);
}
