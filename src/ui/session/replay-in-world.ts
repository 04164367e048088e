/** Opens another world and repeats the actions that created objects in this one. */
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import type { Action, JournalEntry } from '../../protocol/action.ts';
import { openPreset } from './places/open-cluster.ts';
import type { Session } from './session.ts';
import { withAddOnOf } from '../storage/worlds.ts';
import { skipToResult } from './skip.ts';
import { runningCommandsAt } from '../trace/terminal-commands.ts';

/** What makes or changes objects. */
const MAKES = /^(?:kubectl )?(?:create|apply|run|expose|scale|label|annotate|set|patch)\b/;
/** Time that is let pass between two acts, at most: enough for a Pod to start. */
const PAUSE_MAX_IN_US = 12_000_000;

const RUNS = /^(?:kubectl )?run (\S+)/;
const ASKS = /^(?:kubectl )?exec (?:-\S+ )*(\S+)/;
/** `deploy/shop` names a Pod in any world; a generated Pod name does not. */
const WORKLOAD = /^(?:deploy|sts|statefulset|ds|daemonset|svc|service)\w*\//;
/** Long enough for a command to print its prompt. */
const START_IN_US = 1_000;

const lineOf = (action: Action): string => (action.kind === 'kubectl' ? action.line : '');

/** What was made, and what was asked in Pods that will have the same name again; what only looks stays behind. */
export function actionsToReplay(journal: readonly JournalEntry[]): readonly JournalEntry[] {
  const named = new Set(journal.map(({ action }) => RUNS.exec(lineOf(action))?.[1]));
  return journal.filter(({ action }) => {
    const line = lineOf(action);
    const asked = ASKS.exec(line)?.[1];
    return MAKES.test(line) || (asked !== undefined && (named.has(asked) || WORKLOAD.test(asked)));
  });
}

/** Skips to the end of the command that was just started. */
async function finishCommand(session: Session): Promise<void> {
  const startedUs = session.playhead.us + START_IN_US;
  await session.waitForFrontier(startedUs);
  session.playhead.seek(startedUs);
  const prompt = runningCommandsAt(session.wholeTrace, startedUs).at(-1);
  if (prompt !== undefined) await skipToResult(session, prompt);
}

/** Opens another world, repeats this one's commands there, and continues in Live once they have finished. */
export async function replayInWorld(session: Session, world: string): Promise<void> {
  const { branch, branches } = session.state;
  const journal = branches.find(({ id }) => id === branch)?.journal ?? [];
  const acts = actionsToReplay(journal);
  if (!(await openPreset(session, withAddOnOf(session.state.world, world)))) return;
  const signal = session.placeSignal;
  const isFresh =
    (session.state.branches.find(({ id }) => id === session.state.branch)?.journal.length ?? 0) === 0;
  // A world that was visited before keeps its own history.
  if (!isFresh) return session.player.leave();
  session.playhead.pause();
  session.playhead.seek(BOOT_UNTIL_US);
  for (const [i, { atUs, action }] of acts.entries()) {
    await session.act(action);
    session.playhead.pause();
    const next = acts[i + 1];
    if (next === undefined) break;
    const toUs = session.playhead.us + Math.min(PAUSE_MAX_IN_US, next.atUs - atUs);
    await session.waitForFrontier(toUs);
    if (signal.aborted) return;
    session.playhead.seek(toUs);
  }
  await finishCommand(session);
  if (!signal.aborted) session.player.leave();
}
