import { loadDiagnosis } from '../../narration/diagnosis-at.ts';
import { actionStory } from '../../replay/action-story.ts';
import { storyEndOf } from '../../replay/story-end.ts';
import { decisionSteps } from '../../story/steps.ts';
import { loadTrace } from '../../session/load-trace.ts';
import { replayAction, type ReplayOptions } from '../../session/replay.ts';
import type { Session } from '../../session/session.ts';
import { promptsAt } from '../../session/shared-replay.ts';
import type { Replay } from '../../session/state.ts';
import type { SharedMoment } from '../../storage/shared-moment.ts';

/** Replays a command or a fault with the scene's motions. */
export function startReplay(
  session: Session,
  prompt: Replay['prompt'],
  options?: ReplayOptions,
): Promise<void> {
  // The Outcome names a failure's cause. If the rules cannot be fetched, it quotes the status instead.
  loadDiagnosis().catch(() => undefined);
  return replayAction(
    session,
    prompt,
    { stepsOf: actionStory, endOf: storyEndOf, decisionOf: decisionSteps },
    options,
  );
}

/** Opens the replay of a moment that has been loaded. If its action is not in this run, the instant stays on screen. */
export async function resumeReplay(
  session: Session,
  { replay, saved }: SharedMoment,
  { staysOpen = false } = {},
): Promise<void> {
  if (replay === undefined) return;
  const us = saved.place.playheadUs;
  // In a long run, the trace may not reach from the action to the shared instant.
  if (replay.atUs < session.trace.startUs || us > session.trace.frontierUs)
    await loadTrace(session, { fromUs: Math.max(0, replay.atUs - 1), toUs: us });
  const prompt = promptsAt(session.wholeTrace, replay.atUs)[replay.index];
  if (prompt !== undefined)
    return startReplay(session, prompt, { position: { us, expansions: replay.expansions }, staysOpen });
  session.playhead.seek(us);
  session.say({ id: 'replay', tone: 'problem', text: { code: 'transport.replay.missing' } });
}
