/**
 * Restores the saved session when storage responds, however late. If a cluster is already on screen, the
 * engine replays the saved session in the background (a swap) and the page then switches in one step.
 */
import type { SessionStep } from '../../protocol/action.ts';
import type { Update } from '../../protocol/update.ts';
import { DEFAULT_ARRANGEMENT } from '../storage/card-arrangement.ts';
import { type JoinedSessions, joinSessions, renamedStep } from '../storage/joined-sessions.ts';
import type { SavedSession } from '../storage/journal.ts';
import { SessionSwap } from '../storage/session-swap.ts';
import { type MergeEffect, sessionNameOf } from '../storage/storage-merge.ts';
import { dismissBanner, restoreSessionBanner, showBanner, storageWaitingBanner } from './banners.ts';
import type { BranchHistory } from './branch-history.ts';
import type { Core } from './session-core.ts';
import type { SessionSwitcher } from './session-switcher.ts';
import type { WorldLifecycle } from './world-lifecycle.ts';

interface Deps extends Core<'store' | 'engine' | 'trace' | 'clusters' | 'playhead' | 'positions'> {
  readonly world: WorldLifecycle;
  readonly history: BranchHistory;
  readonly switcher: SessionSwitcher;
}

/** How far past the frontier a replay may run. */
const AHEAD_MAX_IN_US = 20_000_000;

export class SessionRestorer {
  readonly #deps: Deps;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  onStorageOpened(effect: MergeEffect): void {
    const { store, world, switcher } = this.#deps;
    dismissBanner(store, storageWaitingBanner.id);
    if (effect.kind === 'same') return switcher.updateLinkBanner();
    if (effect.kind === 'beside') return switcher.onInactiveSession(effect.name);
    const saved = effect.kind === 'joined' ? effect.joined.saved : effect.saved;
    if (!world.isReady || sessionNameOf(saved.place) !== switcher.currentName()) {
      switcher.load(saved);
      world.start();
      if (effect.kind === 'joined') this.#offerEarlierBranch(effect.joined);
      else switcher.updateLinkBanner();
    } else if (effect.kind === 'joined') this.#swapKeepingView(effect.joined);
    else this.#swapReplacingView(saved);
  }

  /** The user has done nothing yet: the saved session replaces the fresh cluster once it is computed. */
  #swapReplacingView(saved: SavedSession): void {
    const { store, world } = this.#deps;
    const { arrangement, playheadUs, bookmarks } = saved.place;
    const { rename } = this.#joinAfter(saved);
    // Set now, because a step taken during the swap is saved with the page's arrangement.
    store.setState({ arrangement: arrangement ?? store.getState().arrangement });
    world.swap = new SessionSwap({
      startId: world.replay(playheadUs),
      rename,
      bookmarks,
      replacement: saved,
    });
  }

  /** The user has already acted: the page stays as it is, and gains the saved session's branches. */
  #swapKeepingView(joined: JoinedSessions): void {
    const { store, engine, trace, positions, world, switcher } = this.#deps;
    const { rename, saved, earlier } = joined;
    positions.load(saved.place);
    switcher.restorePace(saved.place.pace);
    store.setState({ arrangement: saved.place.arrangement ?? DEFAULT_ARRANGEMENT });
    this.#offerEarlierBranch(joined);
    const untilUs = Math.min(engine.requestedUs, trace.frontierUs + AHEAD_MAX_IN_US);
    const startId = world.replay(Math.max(untilUs, trace.frontierUs));
    world.swap = new SessionSwap({ startId, rename, bookmarks: earlier.place.bookmarks, replacement: null });
  }

  /** A step taken during a swap refers to what is on screen. Translates it for the session in the engine. */
  translateStep(step: SessionStep): readonly SessionStep[] {
    const { trace, positions, world } = this.#deps;
    const { swap } = world;
    if (swap === null) return [step];
    if (swap.replacement === null) return [renamedStep(step, swap.rename)];
    if (step.kind === 'undo' || step.kind === 'redo') return [];
    // The first step in the fresh cluster keeps that cluster on screen, as a new branch.
    const joined = this.#joinAfter(swap.replacement);
    swap.replacement = null;
    positions.load(joined.saved.place);
    this.#offerEarlierBranch(joined);
    const begin = { kind: 'begin', atUs: trace.frontierUs } as const;
    return step.kind === 'begin' ? [step] : [begin, renamedStep(step, swap.rename)];
  }

  /** Holds updates back during a swap, and completes it. Returns the updates to handle now. */
  filterUpdate(update: Update): readonly Update[] {
    const { playhead, world, switcher } = this.#deps;
    const { swap } = world;
    if (swap === null) return [update];
    const { updates, isDone } = swap.filter(update);
    if (!isDone) return updates;
    world.swap = null;
    if (swap.replacement === null) {
      this.#applyKeepingView(swap, updates);
      return [];
    }
    // A restored session is paused, even if the fresh cluster was playing.
    playhead.pause();
    switcher.unload();
    switcher.load(swap.replacement);
    world.clear();
    switcher.updateLinkBanner();
    return updates;
  }

  /** Takes over the new branch ids and trace without moving the playhead. */
  #applyKeepingView(swap: SessionSwap, updates: readonly Update[]): void {
    const { store, engine, trace, clusters, history } = this.#deps;
    const { compare, bookmarks } = store.getState();
    store.setState({ bookmarks: swap.mergeBookmarks(bookmarks), compare: null });
    for (const update of updates) {
      if (update.kind === 'branches') store.setState({ branches: update.branches, branch: update.current });
      else if (update.kind === 'trace') {
        trace.apply(clusters.seen({ ...update, rewindToUs: 0, keptEvents: 0 }));
        store.setState({ frontierUs: update.frontierUs, branch: update.branch });
      }
    }
    if (compare !== null) history.compare(swap.rename(compare));
    engine.wakeWaiters();
  }

  #joinAfter(earlier: SavedSession): JoinedSessions {
    return joinSessions(earlier, { steps: [], place: this.#deps.switcher.position() });
  }

  #offerEarlierBranch({ left }: JoinedSessions): void {
    const { store, history } = this.#deps;
    const goBack = () => {
      dismissBanner(store, 'session');
      history.switchBranch(left);
    };
    showBanner(store, restoreSessionBanner('behind', goBack));
  }
}
