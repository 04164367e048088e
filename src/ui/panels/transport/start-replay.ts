import { actionStory, storyEndOf } from '../../scene/stage/story/action-story.ts';
import { decisionSteps } from '../../scene/stage/story/steps.ts';
import { replayAction } from '../../session/replay.ts';
import type { Session } from '../../session/session.ts';
import type { Replay } from '../../session/state.ts';

/** Replays a command or a fault with the scene's motions. */
export const startReplay = (session: Session, prompt: Replay['prompt']): Promise<void> =>
  replayAction(session, prompt, { stepsOf: actionStory, endOf: storyEndOf, decisionOf: decisionSteps });
