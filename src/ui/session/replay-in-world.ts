/** Opens another world and repeats the actions that created objects in this one. */
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import type { Action, JournalEntry } from '../../protocol/action.ts';
import type { Session } from './session.ts';
import { whenReady } from './when-ready.ts';
import { withAddOnOf } from '../storage/worlds.ts';

/** What makes or changes objects. */
const MAKES = /^(?:kubectl )?(?:create|apply|run|expose|scale|label|annotate|set|patch)\b/;
/** Time that is let pass between two acts, at most: enough for a Pod to start. */
const PAUSE_MAX_IN_US = 12_000_000;

const RUNS = /^(?:kubectl )?run (\S+)/;
const ASKS = /^(?:kubectl )?exec (?:-\S+ )*(\S+)/;

const lineOf = (action: Action): string => (action.kind === 'kubectl' ? action.line : '');

/** What was made, and what was asked in Pods that will have the same name again; what only looks stays behind. */
export function actionsToReplay(journal: readonly JournalEntry[]): readonly JournalEntry[] {
  const named = new Set(journal.map(({ action }) => RUNS.exec(lineOf(action))?.[1]));
  return journal.filter(({ action }) => {
    const line = lineOf(action);
    const asked = ASKS.exec(line)?.[1];
    return MAKES.test(line) || (asked !== undefined && named.has(asked));
  });
}

/** Opens another world and does there again what was made in this one. */
export async function replayInWorld(session: Session, world: string): Promise<void> {
  const { branch, branches } = session.state;
  const journal = branches.find(({ id }) => id === branch)?.journal ?? [];
  const acts = actionsToReplay(journal);
  await session.changeWorld(withAddOnOf(session.state.world, world));
  if (session.state.engine === 'starting') await whenReady(session.store);
  await session.waitForFrontier(BOOT_UNTIL_US);
  const isFresh =
    (session.state.branches.find(({ id }) => id === session.state.branch)?.journal.length ?? 0) === 0;
  // Who comes back to a world finds it as it was.
  if (!isFresh) return;
  session.playhead.pause();
  session.playhead.seek(BOOT_UNTIL_US);
  for (const [i, { atUs, action }] of acts.entries()) {
    await session.act(action);
    session.playhead.pause();
    const next = acts[i + 1];
    if (next === undefined) break;
    const toUs = session.playhead.us + Math.min(PAUSE_MAX_IN_US, next.atUs - atUs);
    await session.waitForFrontier(toUs);
    session.playhead.seek(toUs);
  }
  session.playhead.play();
}
