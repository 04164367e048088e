/** Restores the saved session when storage responds, however late. */
import type { MergeEffect } from '../storage/storage-merge.ts';
import { dismissBanner, restoreSessionBanner, showBanner, storageWaitingBanner } from './banners.ts';
import type { InputGate } from './input-gate.ts';
import { isPlaceReady } from './place.ts';
import type { Core } from './session-core.ts';
import type { SessionSwitcher } from './session-switcher.ts';
import type { WorldLifecycle } from './world-lifecycle.ts';

interface Deps extends Core<'store' | 'playhead' | 'player'> {
  readonly world: WorldLifecycle;
  readonly gate: InputGate;
  readonly switcher: SessionSwitcher;
  readonly switchBranch: (branch: string) => void;
  /** The session that the page had begun to use has been replaced. */
  readonly onReplaced: () => void;
}

export function restoreSession(deps: Deps, effect: MergeEffect): void {
  const { store, playhead, world, gate, switcher } = deps;
  dismissBanner(store, storageWaitingBanner.id);
  if (effect.kind === 'same') return switcher.updateLinkBanner();
  if (effect.kind === 'beside') return switcher.onInactiveSession(effect.name);
  deps.player.reset();
  const { isReady } = world;
  const plays = playhead.playing;
  if (isReady) playhead.pause();
  if (effect.kind === 'appears') {
    if (isReady) switcher.unload();
    switcher.load(effect.saved);
    world.start();
    if (world.hasBeenReady) deps.onReplaced();
    return switcher.updateLinkBanner();
  }
  if (effect.kind === 'reopened') {
    switcher.load(effect.saved);
    if (isReady) world.resumeAt = { us: effect.saved.place.playheadUs, plays };
    world.start();
    switcher.updateLinkBanner();
    return switcher.offerChanges(effect.changed);
  }
  // The user has already acted, and continues where they are, on a new branch of the saved session.
  const { saved, rename, left } = effect.joined;
  gate.renameBranches(rename);
  switcher.load(saved);
  if (isReady) world.resumeAt = { us: saved.place.playheadUs, plays };
  world.start();
  if (world.hasBeenReady && !isPlaceReady(store.getState())) deps.onReplaced();
  const goBack = () => {
    dismissBanner(store, 'session');
    deps.switchBranch(left);
  };
  showBanner(store, restoreSessionBanner('behind', goBack));
}
