/** Branches, undo and redo. Every step is saved before it is sent to the engine. */
import type { SessionStep } from '../../protocol/action.ts';
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import {
  afterCardMove,
  afterEngineStep,
  afterUndoRedo,
  type CardMoves,
} from '../storage/card-arrangement.ts';
import { withUserBookmark } from '../storage/user-bookmark-list.ts';
import { branchSwitchedBanner, showBanner } from './banners.ts';
import { endReplay } from './end-replay.ts';
import type { UpdateOf } from './engine-port.ts';
import type { Core } from './session-core.ts';
import { freshWorldState } from './state.ts';
import { whenReady } from './when-ready.ts';
import type { WorldLifecycle } from './world-lifecycle.ts';

interface Deps extends Core<'store' | 'engine' | 'trace' | 'beside' | 'playhead' | 'positions' | 'saver'> {
  readonly world: WorldLifecycle;
}

export class BranchHistory {
  readonly #deps: Deps;
  /** The branches as they were at the last undo in a lab. */
  #undoneFrom: unknown;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** The engine's id for the branch on screen. It differs from the page's during a swap. */
  get engineBranch(): string {
    const { store, world } = this.#deps;
    const { branch } = store.getState();
    return world.swap?.rename(branch) ?? branch;
  }

  /** Saves a step, then sends it. */
  commit(step: SessionStep): Promise<void> {
    endReplay(this.#deps);
    return this.#deps.saver.take(step, (saved) => this.sendSaved(saved));
  }

  sendSaved(step: SessionStep): void {
    const { engine, world } = this.#deps;
    const id = engine.send(step);
    if (step.kind === 'begin') world.swap?.waitFor(id);
  }

  /** Card moves share one history with the engine's steps, but only the page knows about them. */
  undoOrRedo(kind: 'undo' | 'redo'): void {
    const { store, saver } = this.#deps;
    const { branches, branch, arrangement, lab } = store.getState();
    const isUndo = kind === 'undo';
    const engineCan = branches.find(({ id }) => id === branch)?.[isUndo ? 'canUndo' : 'canRedo'] === true;
    const { after, isMove } = afterUndoRedo(arrangement, isUndo ? 'done' : 'undone', engineCan);
    if (lab !== null && isUndo && !isMove) {
      // A lab's setup must stay, so each undo waits until the engine has confirmed the one before.
      if (!engineCan || this.#undoneFrom === branches) return;
      this.#undoneFrom = branches;
    }
    store.setState({ arrangement: after });
    void (isMove ? saver.saveNow() : this.commit({ kind }));
  }

  arrange(moves: CardMoves): void {
    const { store, saver } = this.#deps;
    const { arrangement } = store.getState();
    if (JSON.stringify(moves) === JSON.stringify(arrangement.moves)) return;
    store.setState({ arrangement: afterCardMove(arrangement, moves) });
    void saver.saveNow();
  }

  setBookmark(name: string): void {
    const { store, playhead, saver } = this.#deps;
    store.setState({ bookmarks: withUserBookmark(store.getState(), Math.floor(playhead.us), name) });
    saver.saveSoon(false);
  }

  async begin(name?: string): Promise<void> {
    const { store, playhead, positions } = this.#deps;
    if (store.getState().engine === 'starting') await whenReady(store);
    endReplay(this.#deps);
    playhead.pause();
    positions.markLeft(this.engineBranch);
    store.setState({ ...freshWorldState, arrangement: afterEngineStep(store.getState().arrangement) });
    await this.commit({ kind: 'begin', atUs: BOOT_UNTIL_US, ...(name === undefined ? {} : { name }) });
    if (store.getState().mode === 'playground' && playhead.pace === 'live') playhead.play();
  }

  async fork(name: string): Promise<void> {
    const { store, playhead, positions } = this.#deps;
    if (store.getState().engine === 'starting') await whenReady(store);
    endReplay(this.#deps);
    playhead.pause();
    positions.markLeft(this.engineBranch);
    await this.commit({ kind: 'fork', atUs: Math.floor(playhead.destinationUs), name });
  }

  switchBranch(branch: string): void {
    const { playhead, positions } = this.#deps;
    endReplay(this.#deps);
    playhead.pause();
    void this.commit({ kind: 'switch-branch', branch, untilUs: positions.resumeUs(branch) });
  }

  compare(branch: string | null): void {
    const { store, engine, trace, beside, playhead, world } = this.#deps;
    const state = store.getState();
    if (branch === state.compare || (branch !== null && branch === state.branch)) return;
    beside.clear();
    store.setState({ compare: branch });
    if (world.swap === null)
      engine.send({
        kind: 'compare',
        branch: branch ?? '',
        untilUs: trace.frontierUs,
        atUs: Math.floor(playhead.us),
      });
  }

  onBranches({ branches, current }: UpdateOf<'branches'>): void {
    const { store, saver } = this.#deps;
    const exists = (branch: string) => branches.some(({ id }) => id === branch);
    const previous = store.getState().branch;
    store.setState({ branches, branch: current });
    const info = branches.find(({ id }) => id === current);
    if (info === undefined) return;
    store.setState({ hasActed: info.journal.length > 0 });
    const { engine, lab } = store.getState();
    if (engine !== 'starting' && engine !== 'restarting' && previous !== current)
      showBanner(
        store,
        branchSwitchedBanner(info.name, exists(previous) && lab === null ? previous : undefined),
      );
    saver.saveSoon(false);
    const { compare } = store.getState();
    if (compare !== null && (!exists(compare) || compare === current)) this.compare(null);
  }
}
