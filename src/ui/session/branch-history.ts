/** Branches, undo and redo. Every step is saved before it is sent to the engine. */
import type { JournalEntry, SessionStep } from '../../protocol/action.ts';
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import {
  afterCardMove,
  afterEngineStep,
  afterUndoRedo,
  type CardMoves,
} from '../storage/card-arrangement.ts';
import { asListed, listedBranchesOf } from '../storage/listed-branches.ts';
import { withUserBookmark } from '../storage/user-bookmark-list.ts';
import { branchSwitchedBanner, dismissBanner, isSwitchInMenu, showBanner } from './banners.ts';
import type { UpdateOf } from './engine-port.ts';
import { isClusterOnScreen } from './place.ts';
import type { Core } from './session-core.ts';
import { freshWorldState, type SessionState } from './state.ts';
import type { WorldLifecycle } from './world-lifecycle.ts';
import { permits } from './permissions.ts';

interface Deps
  extends Core<'store' | 'engine' | 'trace' | 'beside' | 'playhead' | 'player' | 'positions' | 'saver'> {
  readonly world: WorldLifecycle;
}

export class BranchHistory {
  readonly #deps: Deps;
  /** How many steps are still being saved. */
  #unsent = 0;
  /** The last step that was sent, until the engine has responded to it. */
  #unansweredId = 0;
  /** The engine has reported other branches, and their trace is its next update. */
  #awaitsTrace = false;
  #hasChanged = false;
  #lastActionUs = 0;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** True from a step such as undo or a branch switch until the page shows its result. That may take a replay. */
  get isChanging(): boolean {
    return this.#hasChanged && !this.#isSettled;
  }

  /** The time of the current branch's last action, including one that the engine has not confirmed. */
  get lastActionUs(): number {
    if (!this.#isSettled) return this.#lastActionUs;
    const { branches, branch } = this.#deps.store.getState();
    return branches.find(({ id }) => id === branch)?.journal.at(-1)?.atUs ?? 0;
  }

  get #isSettled(): boolean {
    return this.#unsent === 0 && this.#unansweredId <= this.#deps.world.startId && !this.#awaitsTrace;
  }

  /** Saves a step, then sends it. `send` returns the command's id. */
  commit(step: SessionStep, send = () => this.#deps.engine.send(step)): Promise<void> {
    const { store, engine, saver, world } = this.#deps;
    if (step.kind !== 'act') this.#deps.player.reset();
    this.#lastActionUs = step.kind === 'act' ? step.atUs : this.lastActionUs;
    this.#hasChanged = this.isChanging || (step.kind !== 'act' && step.kind !== 'rename-branch');
    this.#unsent += 1;
    if ('branch' in step) dismissBanner(store, 'other-tab');
    if ('branch' in step || step.kind === 'begin') dismissBanner(store, 'changes');
    return saver.take(step, () => {
      this.#unsent -= 1;
      // The engine failed while the step was being saved. It follows the replay, and leaves the playhead alone.
      this.#hasChanged ||= world.isBooting;
      this.#unansweredId = world.isBooting ? engine.send(step) : send();
      if (step.kind !== 'act') return;
      const sent = { id: this.#unansweredId, atUs: step.atUs, action: step.action };
      store.setState(({ unconfirmed }) => ({ unconfirmed: [...unconfirmed, sent] }));
    });
  }

  onRefused(id: number): void {
    this.#deps.store.setState({ unconfirmed: this.#settle(id) });
  }

  /** The engine has applied or refused the command. Returns the actions that were sent after it. */
  #settle(id: number): SessionState['unconfirmed'] {
    if (id === this.#unansweredId) this.#unansweredId = 0;
    return this.#deps.store.getState().unconfirmed.filter((sent) => sent.id > id);
  }

  onTrace(): void {
    this.#awaitsTrace = false;
  }

  /** Card moves share one history with the engine's steps, but only the page knows about them. */
  undoOrRedo(kind: 'undo' | 'redo'): void {
    const { store, saver } = this.#deps;
    const { branches, branch, arrangement } = store.getState();
    const isUndo = kind === 'undo';
    const engineCan = branches.find(({ id }) => id === branch)?.[isUndo ? 'canUndo' : 'canRedo'] === true;
    const { after, isMove } = afterUndoRedo(arrangement, isUndo ? 'done' : 'undone', engineCan);
    // A lab's setup must stay.
    if (isUndo && !isMove && !engineCan && !permits(store.getState(), 'reset')) return;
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
    this.#deps.player.reset();
    playhead.pause();
    positions.markLeft(store.getState().branch);
    store.setState({
      ...freshWorldState(store.getState()),
      arrangement: afterEngineStep(store.getState().arrangement),
    });
    await this.commit({ kind: 'begin', atUs: BOOT_UNTIL_US, ...(name === undefined ? {} : { name }) });
    const state = store.getState();
    if (isClusterOnScreen(state) && permits(state, 'live') && playhead.isLive) playhead.play();
  }

  async fork(name: string, atUs?: number, entries: readonly JournalEntry[] = []): Promise<void> {
    const { store, playhead, positions } = this.#deps;
    this.#deps.player.reset();
    playhead.pause();
    positions.markLeft(store.getState().branch);
    await this.commit({ kind: 'fork', atUs: atUs ?? Math.floor(playhead.destinationUs), name });
    await Promise.all(entries.map((entry) => this.commit({ kind: 'act', ...entry, playedToUs: entry.atUs })));
  }

  switchBranch(branch: string, keepsPosition: boolean): void {
    const { store, playhead, positions } = this.#deps;
    this.#deps.player.reset();
    playhead.pause();
    if (keepsPosition) positions.markLeft(store.getState().branch);
    void this.commit({ kind: 'switch-branch', branch, untilUs: positions.resumeUs(branch) });
  }

  compare(branch: string | null): void {
    const { store, engine, trace, beside, playhead } = this.#deps;
    const state = store.getState();
    if (branch === state.compare || (branch !== null && branch === state.branch)) return;
    beside.clear();
    store.setState({ compare: branch });
    // It would cover the comparison that it offers.
    if (branch !== null) dismissBanner(store, 'branch');
    engine.send({
      kind: 'compare',
      branch: branch ?? '',
      untilUs: trace.frontierUs,
      atUs: Math.floor(playhead.us),
    });
  }

  onBranches({ id: commandId, branches, current }: UpdateOf<'branches'>): void {
    const { store, saver } = this.#deps;
    const exists = (branch: string) => branches.some(({ id }) => id === branch);
    const { branch: previous, branches: before } = store.getState();
    const info = branches.find(({ id }) => id === current);
    const actionsBefore = before.find(({ id }) => id === previous)?.journal.length;
    if (commandId === this.#unansweredId)
      this.#awaitsTrace = previous !== current || actionsBefore !== info?.journal.length;
    const unconfirmed = this.#settle(commandId);
    const listed = branches.length > 1 ? listedBranchesOf(saver.current, current) : [current];
    store.setState({
      branches: asListed(branches, listed),
      branch: current,
      unconfirmed,
    });
    if (info === undefined) return;
    store.setState({ hasActed: info.journal.length > 0 });
    const { engine } = store.getState();
    const canCompare = permits(store.getState(), 'compare');
    const hasSwitched = isSwitchInMenu({ branch: previous, branches: before }, store.getState());
    const { name } = store.getState().branches[branches.indexOf(info)] ?? info;
    if (engine !== 'starting' && engine !== 'restarting' && hasSwitched)
      showBanner(store, branchSwitchedBanner(name, exists(previous) ? previous : undefined, canCompare));
    // The banner may point to the branch that is gone.
    else if (before.some(({ id }) => !exists(id))) dismissBanner(store, 'branch');
    saver.saveSoon(false);
    const { compare } = store.getState();
    if (compare !== null && (!exists(compare) || compare === current)) this.compare(null);
  }
}
