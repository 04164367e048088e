/** Runs the user's actions at the playhead. */
import type { Action } from '../../protocol/action.ts';
import type { CurrentStory } from '../narration/current-story.ts';
import { afterEngineStep } from '../storage/card-arrangement.ts';
import { withFaultTarget } from '../trace/fault-target.ts';
import { withMissingNames } from '../trace/missing-names.ts';
import type { BranchHistory } from './branch-history.ts';
import { endReplay } from './end-replay.ts';
import type { Core } from './session-core.ts';
import type { Topology } from './topology.ts';
import { whenReady } from './when-ready.ts';

interface Deps extends Core<'store' | 'engine' | 'trace' | 'clusters' | 'playhead' | 'positions' | 'saver'> {
  readonly story: CurrentStory;
  readonly topology: Topology;
  readonly history: BranchHistory;
}

/** A `recorded` action comes from a file that another release may have written, so its names may be retargeted. */
export type ActionOrigin = 'new' | 'recorded';

export class ActionRunner {
  readonly #deps: Deps;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** The action must use the world's names. It is saved before it is sent, so that a crash loses nothing. */
  run(action: Action, origin: ActionOrigin = 'new'): Promise<void> {
    const { store, engine, trace, clusters, playhead, positions, saver, story, topology, history } =
      this.#deps;
    const state = store.getState;
    if (state().engine === 'starting') return whenReady(store).then(() => this.run(action, origin));
    endReplay(this.#deps);
    // In Live, only an action while paused in the past starts a branch.
    if (playhead.pace === 'live' && playhead.playing && playhead.isInPast) playhead.seek(playhead.playedToUs);
    // In the overview, the automatic narration follows the cluster of the latest action.
    if (state().allClusters && story.source === null) topology.focus(clusters.concernedBy(action), true);
    const atUs = Math.floor(playhead.destinationUs);
    const playedToUs = Math.floor(playhead.playedToUs);
    if (!state().hasActed && state().splitTab === 'nodes') store.setState({ splitTab: 'pods' });
    store.setState({ hasActed: true, arrangement: afterEngineStep(state().arrangement) });
    const noted = origin === 'new' ? withMissingNames(clusters.wholeOf(trace), action, atUs) : action;
    const step = { kind: 'act', atUs, playedToUs, action: withFaultTarget(trace, noted, atUs) } as const;
    const release = playhead.hold();
    const sent = saver.take(step, (saved) => {
      if (saved.kind !== 'act') return history.sendSaved(saved);
      positions.markPlayed(history.engineBranch, playedToUs);
      playhead.acted();
      if (playhead.isStepping) return void engine.request(saved, () => this.#showFirstStep(atUs));
      engine.send(saved);
      if (playhead.pace === 'live') playhead.runAfterAction();
      if (playhead.pace === 'live' || !state().reducedMotion) playhead.play();
    });
    void sent.then(release, release);
    return sent;
  }

  /** In Step, goes to the first caption of the action at `atUs`. Returns false until that is computed. */
  #showFirstStep(atUs: number): boolean {
    const { store, trace, playhead, story } = this.#deps;
    if (playhead.awaitsAnswer || trace.frontierUs <= atUs) return false;
    const steps = story
      .steps(store.getState())
      .filter(({ root = 0 }) => trace.eventById(root)?.atUs === atUs);
    const latest = Math.max(...steps.map(({ root = 0 }) => root));
    const first = steps.find(({ root }) => root === latest);
    if (first !== undefined && playhead.us === atUs) playhead.seek(first.standUs);
    return true;
  }
}
