/** Runs a link's commands in a session that has just booted, and replays the last one. */
import { UPLOAD } from '../../protocol/terminal.ts';
import type { Text } from '../../protocol/text.ts';
import type { NoteEvent } from '../../protocol/trace.ts';
import { ordersOf, RunError } from '../../ui/figure/play-run.ts';
import type { NewCommand } from '../../ui/session/engine-connection.ts';
import { promptOf } from '../../ui/session/player/chapters.ts';
import { preloadStoryReader } from '../../ui/session/player/load-chapter.ts';
import type { Session } from '../../ui/session/session.ts';
import type { Run, RunLink } from '../../ui/storage/link/run-link.ts';

/** Short runs keep the engine responsive. */
const EVENTS_MAX = 4_000;

/** Resolves when the engine has answered, and rejects if it refuses. */
function send(session: Session, command: NewCommand): Promise<void> {
  return new Promise((resolve, reject) => {
    const id = session.ask(command, (update) => {
      if (!('id' in update) || update.id !== id) return false;
      if (update.kind === 'refused')
        reject(update.text === undefined ? new Error(update.message) : new RunError(update.text, []));
      else resolve();
      return true;
    });
  });
}

/** It bypasses `session.act`, which adds to an action what the command line does not. */
async function runCommands(session: Session, run: Run, onCommand: () => void): Promise<NoteEvent> {
  const { trace, playhead } = session;
  const orders = ordersOf(trace, run);
  for (;;) {
    const { done, value } = orders.next();
    if (done) return value;
    const { atUs, action, untilUs } = value;
    if (action?.kind === 'kubectl' && action.session !== UPLOAD) onCommand();
    if (action !== undefined) {
      playhead.place(atUs, atUs);
      await send(session, { kind: 'act', atUs, playedToUs: atUs, action });
    }
    // At least once: until then, the trace may still hold the future that the action has replaced.
    do await send(session, { kind: 'run', untilUs, eventsMax: EVENTS_MAX });
    while (trace.frontierUs < untilUs);
  }
}

/** Leaves the replay paused at the link's step, or else playing. Returns a notice if there is no such step. */
export async function playLink(
  session: Session,
  link: RunLink,
  onCommand: () => void,
): Promise<Text | undefined> {
  const { playhead, trace } = session;
  playhead.pause();
  void preloadStoryReader();
  const prompt = promptOf(trace, await runCommands(session, link, onCommand));
  session.set({ hasActed: true });
  await session.player.play([prompt], { staysOpen: true });
  if (session.state.replay === null) throw new RunError({ code: 'runLink.noStory', params: {} }, []);
  const { step } = link;
  if (step === undefined) return undefined;
  // A replay ends with a copy of its last step.
  const most = session.storySteps.length - 1;
  playhead.pause();
  playhead.seek(session.storySteps[Math.min(step, most) - 1]?.standUs ?? playhead.us);
  return step > most ? { code: 'runLink.noStep', params: { step, most } } : undefined;
}
