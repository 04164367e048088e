/** Tells the user when saved or shared work replays differently here. */
import { isUncertain, type JournalEntry } from '../../protocol/action.ts';
import { RELEASE } from '../../protocol/release.ts';
import type { BranchInfo } from '../../protocol/update.ts';
import { runFingerprint } from '../storage/link/run-fingerprint.ts';
import { type RunProvenance, UNKNOWN_RUN } from '../storage/provenance.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { retargetedBanner, runDiffersBanner, showBanner } from './banners.ts';
import type { SessionStore } from './state.ts';

/** Shows a banner if the run before `us` differs from the one that was saved or shared. */
export function compareRun(
  store: SessionStore,
  trace: TraceWindow,
  us: number,
  made: RunProvenance,
  source: 'saved' | 'shared',
): void {
  // The same engine replays saved steps identically. Only the fingerprint can be out of date, after a crash.
  if (source === 'saved' && made.release === RELEASE) return;
  if (made.run !== UNKNOWN_RUN && runFingerprint(trace, us) !== made.run)
    showBanner(store, runDiffersBanner(source, made.release));
}

/** Lists the actions whose generated names the engine replaced. Returns false if there are none. */
export function reportRetargeted(store: SessionStore): boolean {
  const actions = retargetedActionsOf(store.getState().branches);
  if (actions.length > 0) showBanner(store, retargetedBanner(actions));
  return actions.length > 0;
}

/** A branch inherits the actions of its parent: each is listed once. */
function retargetedActionsOf(branches: readonly BranchInfo[]): readonly JournalEntry[] {
  const entries = branches.flatMap(({ journal }) => journal).filter(({ action }) => action.retargeted);
  const distinct = [...new Map(entries.map((entry) => [JSON.stringify(entry), entry])).values()];
  // The list scrolls, and a doubt must not be out of sight.
  return distinct.toSorted((a, b) => Number(isUncertain(b.action)) - Number(isUncertain(a.action)));
}
