/** Runs the user's actions at the playhead. */
import type { Action } from '../../protocol/action.ts';
import { isBackgroundAction } from '../../protocol/external-program.ts';
import type { CurrentStory } from '../narration/current-story.ts';
import { afterEngineStep } from '../storage/card-arrangement.ts';
import { withFaultTarget } from '../trace/fault-target.ts';
import { withReplayNotes } from '../trace/replay-notes.ts';
import type { BranchHistory } from './branch-history.ts';
import { isClusterOnScreen } from './place.ts';
import type { Core } from './session-core.ts';
import type { Topology } from './topology.ts';

interface Deps extends Core<'store' | 'engine' | 'trace' | 'clusters' | 'playhead' | 'player' | 'positions'> {
  readonly story: CurrentStory;
  readonly topology: Topology;
  readonly history: BranchHistory;
}

export class ActionRunner {
  readonly #deps: Deps;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** The action must use the world's names. It is saved before it is sent, so that a crash loses nothing. */
  run(action: Action): Promise<void> {
    const { store, engine, trace, clusters, playhead, positions, story, topology, history } = this.#deps;
    const state = store.getState;
    this.#deps.player.beforeAction();
    // In the overview, the automatic narration follows the cluster of the latest action.
    if (state().allClusters && story.source === null) topology.focus(clusters.concernedBy(action), true);
    const atUs = Math.floor(playhead.destinationUs);
    // An action before the last one starts a branch, even if that one was never shown. Otherwise it would erase it.
    const playedToUs = Math.max(Math.floor(playhead.playedToUs), history.lastActionUs);
    if (!isBackgroundAction(action))
      store.setState({ hasActed: true, arrangement: afterEngineStep(state().arrangement) });
    const noted = withReplayNotes(clusters.wholeOf(trace), action, atUs);
    const step = { kind: 'act', atUs, playedToUs, action: withFaultTarget(trace, noted, atUs) } as const;
    const release = playhead.hold();
    const sent = history.commit(step, () => {
      positions.markPlayed(state().branch, playedToUs);
      playhead.acted();
      // The user may have rewound while the action was being saved.
      playhead.playedToUs = Math.max(playhead.playedToUs, atUs);
      const id = engine.send(step);
      if (!isClusterOnScreen(state())) return id;
      // A real client's request arrives at any moment, and must not overrule Play or Pause.
      const isExternal = action.kind === 'http' || action.kind === 'http-cancel';
      if (playhead.isLive || isExternal) playhead.runAfterAction();
      // The action's chapter may already be loading.
      if (isExternal || playhead.isReplaying) return id;
      if (playhead.isLive || !state().reducedMotion) playhead.play();
      return id;
    });
    void sent.then(release, release);
    return sent;
  }
}
