/** Which chapter Next and Back lead to, outside the steps of a story. */
import { permits } from '../permissions.ts';
import { labRulesOf } from '../place.ts';
import type { PlayerHost } from '../player-host.ts';
import type { ChapterQueue } from './chapter-queue.ts';
import { type Chapter, type Prompt, promptsIn } from './chapters.ts';
import type { NextMove } from './next-move.ts';

/** The user's actions up to the playhead. A lab's setup is not among them. */
function pastPromptsOf({ wholeTrace, state, playhead }: PlayerHost): readonly Prompt[] {
  if (!permits(state, 'rewind')) return [];
  const fromUs = labRulesOf(state)?.startUs ?? 0;
  return promptsIn(wholeTrace).filter(({ atUs }) => atUs >= fromUs && atUs <= playhead.us);
}

/** This branch's own actions, if the latest has not been played. A copy of a cluster starts with none. */
export function unplayedOf(session: PlayerHost, queue: ChapterQueue): readonly Prompt[] {
  const { branches, branch } = session.state;
  const forkAtUs = branches.find(({ id }) => id === branch)?.forkAtUs ?? 0;
  const prompts = pastPromptsOf(session).filter(({ atUs }) => atUs >= forkAtUs);
  const latest = prompts.at(-1);
  return latest !== undefined && queue.isNew(latest) ? prompts : [];
}

export function moveInLive(session: PlayerHost, queue: ChapterQueue): NextMove {
  // A chapter would end the comparison.
  if (session.state.compare !== null) return { kind: 'skip' };
  const prompt = unplayedOf(session, queue).at(-1);
  const chapter = prompt === undefined ? queue.waiting[0] : { prompt };
  if (chapter !== undefined) return { kind: 'chapter', chapter };
  return { kind: session.playhead.isInPast ? 'live' : 'skip' };
}

/** The chapter that was played before, or else the previous action. Live has no `current`. */
export function chapterBefore(
  session: PlayerHost,
  queue: ChapterQueue,
  current?: Chapter,
): Chapter | undefined {
  const { state, playhead } = session;
  if (!permits(state, 'live') || state.compare !== null) return undefined;
  const played = queue.played.at(-1);
  const isOvertaken = unplayedOf(session, queue).length > 0 || (played?.prompt.atUs ?? 0) > playhead.us;
  if (played !== undefined && (current !== undefined || !isOvertaken)) return played;
  const beforeId = current?.prompt.id ?? Number.POSITIVE_INFINITY;
  const prompt = pastPromptsOf(session).findLast(({ id }) => id < beforeId);
  return prompt && { prompt };
}
