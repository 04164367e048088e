/** Keeps the store, the roster and the saved position in step with the playhead. */
import type { Core } from './session-core.ts';
import type { SnapshotRequests } from './snapshot-requests.ts';
import type { Topology } from './topology.ts';
import type { WorldLifecycle } from './world-lifecycle.ts';

interface Deps extends Core<'options' | 'store' | 'playhead' | 'detailLoader' | 'saver'> {
  readonly world: WorldLifecycle;
  readonly topology: Topology;
  readonly snapshots: SnapshotRequests;
}

/** During playback the store is throttled, so that React does not render on every frame. */
const PUBLISH_EVERY_MS = 100;

/** Returns a function that stops following. */
export function followPlayhead(deps: Deps): () => void {
  const { options, store, playhead, detailLoader, saver, world, topology } = deps;
  let publishedAtMs = Number.NEGATIVE_INFINITY;
  return playhead.subscribe(() => {
    topology.followPlayhead();
    if (!world.isBooting) detailLoader?.follow();
    const nowMs = options.frames.nowInMs();
    const { playing, isLive, speed } = store.getState();
    const isMoving = playing ? playhead.playing : playhead.isInMotion;
    const isSteady = isMoving && isLive === playhead.isLive && speed === playhead.speed;
    if (isSteady && nowMs - publishedAtMs < PUBLISH_EVERY_MS) return;
    publishedAtMs = nowMs;
    store.setState({
      playheadUs: Math.floor(playhead.us),
      playing: playhead.playing,
      ambient: playhead.ambient,
      searching: playhead.isSearching,
      isLive: playhead.isLive,
      speed: playhead.speed,
    });
    saver.saveSoon(playhead.playing || playhead.isInMotion);
    deps.snapshots.requestSoon();
  });
}
