import type { LogEvent } from '../../../protocol/trace.ts';
import { PodStory } from '../../scene/story/pod-story.ts';
import { replayCommand } from '../../session/replay.ts';
import type { Session } from '../../session/session.ts';

/** Replays a command, with its scheduling decisions as the scene's motions. */
export const startReplay = (session: Session, prompt: LogEvent): Promise<void> =>
  replayCommand(session, prompt, (pod) => new PodStory(pod));
