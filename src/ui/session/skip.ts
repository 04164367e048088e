/** Skips to the result of a command that is still running. */
import type { LogEvent } from '../../protocol/trace.ts';
import { commandsIn, runningCommandsAt, type TerminalCommand } from '../trace/terminal-commands.ts';
import { nothingFoundBanner } from './banners.ts';
import { lookAhead } from './look-ahead.ts';
import type { Session } from './session.ts';

/** A command that prints something but has not exited by then, such as `get -w`, may never exit. */
const EXIT_WITHIN_IN_US = 60_000_000;
/** Longer than any timeout in the cluster. The longest is a rollout's progress deadline of ten minutes. */
const WAIT_MAX_IN_US = 660_000_000;

/** The command as far as it is computed. */
function commandOf({ wholeTrace }: Session, prompt: LogEvent): TerminalCommand | undefined {
  const logs = wholeTrace.logsOf(prompt.source, wholeTrace.frontierUs);
  return commandsIn(logs.filter(({ id }) => id >= prompt.id))[0];
}

const exitOf = (session: Session, prompt: LogEvent): LogEvent | undefined =>
  commandOf(session, prompt)?.exit ?? undefined;

/** Resolves to false if the future has changed in the meantime. */
function computeExit(session: Session, prompt: LogEvent): Promise<boolean> {
  const untilUs = session.playhead.us + EXIT_WITHIN_IN_US;
  return lookAhead(session, untilUs, () => exitOf(session, prompt) !== undefined);
}

function seekForward({ playhead }: Session, event: LogEvent | undefined): void {
  if (event !== undefined && event.atUs > playhead.us) playhead.seek(event.atUs);
}

/** Goes to the command's exit or, if it does not exit soon, to its next output. */
export async function skipToResult(session: Session, prompt: LogEvent): Promise<void> {
  if (session.state.replay !== null) session.player.leave();
  const fromUs = session.playhead.us;
  const result = () =>
    exitOf(session, prompt) ?? commandOf(session, prompt)?.output.find(({ atUs }) => atUs > fromUs);
  if (!(await computeExit(session, prompt))) return;
  if (!(await lookAhead(session, fromUs + WAIT_MAX_IN_US, () => result() !== undefined))) return;
  if (result() === undefined) session.say(nothingFoundBanner(session.trace.frontierUs - fromUs));
  seekForward(session, result());
}

/**
 * Goes to the latest instant that was shown, and finishes a command that is waiting there. If the playhead is
 * already there and no command is waiting, Live resumes and a story goes one step forward.
 */
export async function goToLatest(session: Session): Promise<void> {
  if (session.state.replay !== null) return session.player.leave();
  const { playhead } = session;
  const wasInPast = playhead.isInPast;
  playhead.seek(playhead.playedToUs);
  if (playhead.isLive) playhead.play();
  const prompt = runningCommandsAt(session.wholeTrace, playhead.us).at(-1);
  if (prompt === undefined) {
    if (!wasInPast && !playhead.isLive) session.player.step(1);
  } else if (!wasInPast) await skipToResult(session, prompt);
  else if (await computeExit(session, prompt)) seekForward(session, exitOf(session, prompt));
}
