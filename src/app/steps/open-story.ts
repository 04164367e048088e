/** Opens the chapter that a moment was shared from. */
import { withOverlay } from '../../ui/session/canvas.ts';
import { loadTrace } from '../../ui/session/load-trace.ts';
import { latestPromptAt, promptsIn } from '../../ui/session/player/chapters.ts';
import type { Session } from '../../ui/session/session.ts';
import { promptsAt } from '../../ui/session/shared-replay.ts';
import type { SharedMoment, SharedReplay } from '../../ui/storage/shared-moment.ts';

/** If its action is not in this run, the instant stays on screen. */
async function resumeReplay(
  session: Session,
  replay: SharedReplay,
  us: number,
  staysOpen: boolean,
): Promise<void> {
  const { trace, playhead, player } = session;
  // In a long run, the trace may not reach from the action to the shared instant.
  if (replay.atUs < trace.startUs || us > trace.frontierUs)
    await loadTrace(session, { fromUs: Math.max(0, replay.atUs - 1), toUs: us });
  const prompt = promptsAt(session.wholeTrace, replay.atUs)[replay.index];
  if (prompt === undefined) {
    playhead.seek(us);
    return session.say({ id: 'replay', tone: 'problem', text: { code: 'transport.replay.missing' } });
  }
  await player.play([prompt], { atUs: us, staysOpen });
  const pod = replay.expansions.findLast((one) => one.pod !== undefined)?.pod;
  if (pod !== undefined && !staysOpen)
    session.set({ canvas: withOverlay(session.state.canvas, { kind: 'decision', pod }) });
}

/** Opens the story that is going on at the playhead, paused, with those of the later actions to follow. */
export async function openStoryAtPlayhead(session: Session, staysOpen: boolean): Promise<void> {
  const { wholeTrace, playhead, player } = session;
  const us = Math.floor(playhead.us);
  const current = latestPromptAt(wholeTrace, us);
  if (current === undefined) return;
  const prompts = promptsIn(wholeTrace).filter(({ id }) => id >= current.id);
  await player.play(prompts, { atUs: us, staysOpen });
  if (us <= (session.storySteps.at(-1)?.standUs ?? Number.POSITIVE_INFINITY)) return;
  // That story is over, and the instant matters more than its caption.
  player.rewind();
  playhead.seek(us);
}

/** Earlier releases left out the mode of a moment in slow motion, which has a caption too. */
export async function openSharedStory(
  session: Session,
  moment: SharedMoment,
  staysOpen = false,
): Promise<void> {
  const { replay, saved, view } = moment;
  if (replay !== undefined) return resumeReplay(session, replay, saved.place.playheadUs, staysOpen);
  const isPlainView = (view.view ?? 'cluster') === 'cluster';
  if (view.mode !== 'playground' && session.playhead.isLive && isPlainView)
    await openStoryAtPlayhead(session, staysOpen);
}
