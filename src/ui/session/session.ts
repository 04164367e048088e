/** The API that the page uses. It wires the session's collaborators together and delegates to them. */
import { createStore } from 'zustand/vanilla';
import { LIMITS } from '../../base/limits.ts';
import type { Action, JournalEntry } from '../../protocol/action.ts';
import type { EventId } from '../../protocol/ids.ts';
import { isStudentAction } from '../../protocol/lab.ts';
import { CurrentStory, captionSeconds } from '../narration/current-story.ts';
import type { StorySource, StoryStep } from '../narration/story-step.ts';
import { BranchPositions } from '../playback/branch-positions.ts';
import { TrafficDetailLoader } from '../playback/detail-loader.ts';
import { Playhead } from '../playback/playhead.ts';
import type { CardMoves } from '../storage/card-arrangement.ts';
import type { SavedCluster } from '../storage/saved-clusters.ts';
import { SessionSaver } from '../storage/session-saver.ts';
import type { SharedMoment } from '../storage/shared-moment.ts';
import { userBookmarksOnBranch } from '../storage/user-bookmark-list.ts';
import { isKnownWorld, isLegacyPreset } from '../storage/worlds.ts';
import { commandForCluster } from '../trace/clusters/cluster-lens.ts';
import { Clusters } from '../trace/clusters/clusters.ts';
import type { WorldTopology } from '../trace/machines.ts';
import { clientsAt, isSending } from '../trace/traffic/responses.ts';
import { TraceWindow } from '../trace/trace-window.ts';
import { ActionRunner } from './action-runner.ts';
import { dismissBanner, type EngineFailure, nothingFoundBanner, showBanner } from './banners.ts';
import { BranchHistory } from './branch-history.ts';
import {
  decisionPodOf,
  isOpenOnCanvas,
  layerOf,
  viewOf,
  withArchitecture,
  without,
  withOverlay,
  withView,
} from './canvas.ts';
import { EngineConnection, type NewCommand, type UpdateListener } from './engine-connection.ts';
import { EngineRecovery } from './engine-recovery.ts';
import { followPlayhead } from './follow-playhead.ts';
import { InputGate, type InputHandler } from './input-gate.ts';
import type { Input } from './input.ts';
import { Inspection, selectedEventId } from './inspection.ts';
import { labRulesOf, showsOwnCluster } from './place.ts';
import { Player } from './player/player.ts';
import { prefetchRun } from './prefetch-run.ts';
import type { PreparedRun } from './prepared.ts';
import type { SessionOptions } from './session-options.ts';
import { restoreSession } from './session-restorer.ts';
import { SessionSwitcher } from './session-switcher.ts';
import { SnapshotRequests } from './snapshot-requests.ts';
import { type Banner, initialState, type Selection, type SessionState, type SessionStore } from './state.ts';
import { Topology } from './topology.ts';
import { TracesAhead } from './traces-ahead.ts';
import { handleUpdate } from './updates.ts';
import type { ViewCommand } from './view-command.ts';
import { WorldLifecycle } from './world-lifecycle.ts';
import { type Permission, permits } from './permissions.ts';

export const FIRST_POD_COMMAND = 'kubectl run web --image=nginx:1.27';

export class Session {
  readonly store: SessionStore;
  /** The session whose place this one's links change. Usually it is this one. */
  readonly page: Session;
  /** In a world with several clusters, the trace of the one in focus. */
  readonly trace: TraceWindow;
  /** The trace of the branch that is compared with the current one. */
  readonly beside = new TraceWindow();
  readonly clusters = new Clusters();
  readonly playhead: Playhead;
  readonly positions: BranchPositions;
  /** Counts requests to reset or to switch the branch. Input that is held outside the gate is stale after one. */
  branchChanges = 0;
  readonly player: Player;
  readonly draftScope: string | undefined;
  readonly connectAnother: SessionOptions['port']['connectAnother'];
  readonly prepared: SessionOptions['prepared'];
  readonly prefetch: (entrance: string, step?: number) => Promise<void>;
  /** True while a link or presenter mode changes settings, which must not be saved as preferences. */
  isLending = false;
  /** Unsubscribes from the playhead. Call it on a view that is no longer shown. */
  readonly close: () => void;
  readonly #engine: EngineConnection;
  readonly #story: CurrentStory;
  readonly #detailLoader: TrafficDetailLoader | null;
  readonly #saver: SessionSaver;
  readonly #world: WorldLifecycle;
  readonly #topology: Topology;
  readonly #inspection: Inspection;
  readonly #history: BranchHistory;
  readonly #gate: InputGate;
  readonly #actions: ActionRunner;
  readonly #switcher: SessionSwitcher;
  readonly #recovery: EngineRecovery;
  readonly #snapshots: SnapshotRequests;
  readonly #restoreListeners = new Set<() => void>();
  #place = new AbortController();
  readonly #viewListeners = new Set<(command: ViewCommand) => void>();

  constructor(options: SessionOptions<Session>) {
    this.page = options.page ?? this;
    this.store = createStore<SessionState>(() => ({ ...initialState, ...options.settings }));
    this.draftScope = options.draftScope;
    this.connectAnother = options.port.connectAnother;
    this.prepared = options.prepared;
    this.prefetch = (entrance, step) => prefetchRun(options, entrance, step);
    this.trace = options.trace ?? new TraceWindow();
    this.playhead = options.playhead ?? this.#createPlayhead(options);
    this.player = new Player(this);
    this.positions = new BranchPositions(this.playhead);
    const { store, trace, beside, clusters, playhead, positions, player } = this;
    const engine = new EngineConnection(options.port, trace);
    const story = new CurrentStory(trace);
    const detailLoader = options.playhead === undefined ? this.#createDetailLoader() : null;
    const saver: SessionSaver = new SessionSaver({
      journal: options.journal,
      position: () => switcher.position(),
      hasPosition: () => world.isReady,
      isOffered: (preset) => isKnownWorld(preset, options.preset),
      momentName: () => switcher.momentName,
      onOpened: (effect) =>
        restoreSession(
          {
            ...all,
            gate,
            switcher,
            switchBranch: (id) => this.switchBranch(id),
            onReplaced: () => this.#restoreListeners.forEach((listen) => listen()),
          },
          effect,
        ),
    });
    const core = {
      options,
      store,
      engine,
      trace,
      beside,
      clusters,
      playhead,
      player,
      positions,
      detailLoader,
      saver,
    };
    const world = new WorldLifecycle(core);
    const topology = new Topology(core);
    const inspection = new Inspection(core);
    const history = new BranchHistory({ ...core, world });
    const gate = new InputGate({ ...core, world, history });
    const actions = new ActionRunner({ ...core, story, topology, history });
    const switcher = new SessionSwitcher({
      ...core,
      world,
      gate,
      applyLinkView: (view) => this.#applyLinkView(view),
      switchBranch: (id) => this.switchBranch(id, { keepsPosition: true }),
    });
    const recovery = new EngineRecovery({ ...core, world });
    const snapshots = new SnapshotRequests({ ...core, isReady: () => world.isReady });
    const all = { ...core, world, topology, inspection, history, actions, recovery, snapshots };
    this.#engine = engine;
    this.#story = story;
    this.#detailLoader = detailLoader;
    this.#saver = saver;
    this.#world = world;
    this.#topology = topology;
    this.#inspection = inspection;
    this.#history = history;
    this.#gate = gate;
    this.#actions = actions;
    this.#switcher = switcher;
    this.#recovery = recovery;
    this.#snapshots = snapshots;
    this.close = followPlayhead(all);
    if (options.playhead === undefined) player.start();
    const tracesAhead = new TracesAhead();
    options.port.onUpdate((received) => {
      const update = tracesAhead.resolve(received);
      if (update === undefined) return;
      handleUpdate(all, update);
      engine.notifyListeners(update);
      gate.wake();
    });
  }

  #createPlayhead({ frames }: SessionOptions): Playhead {
    const source = () => this.#story.activeSource(this.state);
    return new Playhead({
      trace: this.trace,
      beside: this.beside,
      storySteps: () => this.storySteps,
      secondsOf: (step) => source()?.secondsOf?.(step) ?? captionSeconds(step, this.state),
      playsMotions: () => !this.state.reducedMotion,
      liveView: () => ({
        showsBackground:
          isOpenOnCanvas(this.state, 'inside') ||
          viewOf(this.state) === 'architecture' ||
          isSending(clientsAt(this.trace, this.playhead.us)),
        // The map of one cluster draws only states.
        animatesEvents: this.state.canvas.kind !== 'architecture' || this.state.clusters.length > 0,
      }),
      onward: () => source()?.onward?.() ?? null,
      awaits: () => source()?.awaits?.() ?? false,
      ownMarks: () => userBookmarksOnBranch(this.state).map((mark) => mark.atUs),
      stopBetween: (fromUs, toUs) => this.#inspection.selectPauseEvent(fromUs, toUs),
      fetches: (us, direction) => this.#detailLoader?.fetches(us, direction) ?? false,
      frames,
      run: (untilUs, eventsMax) => this.#engine.runUntil(Math.floor(untilUs), eventsMax, this.#keepFromUs()),
      openAt: (atUs) => this.#engine.send({ kind: 'open-at', atUs }),
      earliestUs: () => this.#earliestUs(),
      nothingFound: (span) => {
        if (!source()?.explainStall?.()) this.say(nothingFoundBanner(span));
      },
    });
  }

  #earliestUs(): number {
    const { state } = this;
    return permits(state, 'rewind')
      ? (labRulesOf(state)?.startUs ?? 0)
      : Math.floor(this.playhead.playedToUs);
  }

  /** Returns true, and says so, if the mode lacks the permission. Only labs lack those that are asked here. */
  #refuses(permission: Permission): boolean {
    if (permits(this.state, permission)) return false;
    this.say({ id: 'lab', tone: 'note', text: { code: 'shell.banner.lab' } });
    return true;
  }

  /** Lessons and replays search the trace from their beginning, and open sheets must not change. */
  #keepFromUs(): number {
    const { state, trace, playhead } = this;
    const isNeededWhole =
      state.place.kind === 'lesson' ||
      state.overlay !== null ||
      playhead.isReplaying ||
      this.#story.activeSource(state) !== null;
    return isNeededWhole && trace.events.length < LIMITS.eventsOnPage ? 0 : Math.floor(playhead.us);
  }

  #createDetailLoader(): TrafficDetailLoader {
    return new TrafficDetailLoader({
      trace: this.trace,
      playhead: this.playhead,
      opened: () => selectedEventId(this.state.selection) ?? 0,
      ask: (fromUs, toUs, about) => this.#engine.send({ kind: 'look-closely', fromUs, toUs, about }),
    });
  }

  #applyLinkView(view: SharedMoment['view']): void {
    // A short code carries no view settings.
    const defaults = view.locale === undefined ? this.state : initialState;
    const {
      view: kind = viewOf(defaults),
      layer = layerOf(this.state),
      inside: pod = decisionPodOf(this.state),
      depth: _depth,
      mode: _mode,
      lesson: _lesson,
      ...settings
    } = view;
    const under = withArchitecture(withView(this.state.canvas, kind), { layer });
    const canvas = pod === null ? without(under, 'decision') : withOverlay(under, { kind: 'decision', pod });
    this.isLending = true;
    this.set({ ...settings, canvas });
    this.isLending = false;
  }

  get state(): SessionState {
    return this.store.getState();
  }

  set(change: Partial<SessionState>): void {
    this.store.setState(change);
  }

  // Starting, saving and switching sessions

  /**
   * Starts a shared moment or a fresh cluster without waiting for storage. The saved session is restored when
   * storage responds. Resolves once it has responded or refused. `run` names the moment's prepared run.
   */
  async start(shared: SharedMoment | null = null, run?: string): Promise<void> {
    if (shared !== null) {
      if (this.#world.hasStarted) return this.openShared(shared);
      this.#switcher.loadShared(shared, run);
    }
    this.#world.start();
    await this.comeBack();
  }

  /** Opens storage: at the start, and when the page returns after `leave`. */
  comeBack(): Promise<void> {
    // The journal reports a refusal itself, and the session continues without storage.
    return this.#saver.open().catch(() => undefined);
  }

  /**
   * The page may be closing: records unconfirmed writes synchronously and releases storage to other tabs.
   * A tab that is on screen counts as used last, so that a reload returns to its branch.
   */
  leave({ isOnScreen = false } = {}): void {
    if (isOnScreen && showsOwnCluster(this.state)) this.markUsed(Date.now());
    this.#saver.close(isOnScreen);
  }

  async saveNow(): Promise<void> {
    await Promise.all([this.#saver.saveNow(), this.#snapshots.requestNow()]);
  }

  /** True in a link's session that was saved before links had their own drafts. */
  get isLegacyGuest(): boolean {
    return this.#switcher.isLegacyGuest;
  }

  /** While a link is open, shows the banner that leads to the user's own session, even if that has no steps. */
  offerOwnSession(): void {
    this.#switcher.offerOwnSession();
  }

  /**
   * Opens a moment from a link. The user's own session is kept, and a banner leads back to it. This cancels a
   * replay, unless input is waiting for that replay.
   */
  openShared(shared: SharedMoment): Promise<void> {
    return this.#gate.run({ kind: 'open-session' }, () => this.#switcher.openShared(shared));
  }

  /** Shows a moment on a branch with this name, or opens it like a link if it belongs to another session. */
  openAsBranch(moment: SharedMoment, name: string): Promise<void> {
    return this.whenCurrent({ kind: 'open-branch' }, () => this.#switcher.openAsBranch(moment, name));
  }

  canOpenRun(run: PreparedRun): boolean {
    return this.#switcher.canOpenRun(run);
  }

  /** Continues with a prepared run, on a new branch of the user's session of its world. Ask `canOpenRun` first. */
  openRun(run: PreparedRun, name?: string): Promise<void> {
    return this.#gate.run({ kind: 'open-session' }, () => this.#switcher.openRun(run, name));
  }

  /** Resumes the session that was saved for this preset, or starts a fresh one. */
  changeWorld(preset: string): Promise<void> {
    if (this.#refuses('reset')) return Promise.resolve();
    return this.#gate.run({ kind: 'open-world' }, () => this.#switcher.changeWorld(preset));
  }

  /** Starts a fresh cluster on a new branch, or in a new session if this one keeps breaking the engine. */
  reset(): Promise<void> {
    if (this.#refuses('reset')) return Promise.resolve();
    if (this.state.engine !== 'broken')
      return isLegacyPreset(this.state.world) ? this.#resetLegacyCluster() : this.begin();
    this.#gate.discard();
    return this.#gate.run({ kind: 'open-session' }, () => this.#switcher.abandonFailed());
  }

  /** All branches of a session share one preset, so the fresh cluster belongs to the current preset's session. */
  async #resetLegacyCluster(): Promise<void> {
    // Both are queued at once, so that later input cannot come between them.
    await Promise.all([
      this.#gate.run({ kind: 'open-world' }, () => this.#switcher.leaveLegacyCluster()),
      this.whenCurrent({ kind: 'begin' }, () => (this.#saver.steps.length > 0 ? this.begin() : undefined)),
    ]);
  }

  // Places

  /** Aborts when the current place is left. Whatever holds input for later must drop it then. */
  get placeSignal(): AbortSignal {
    return this.#place.signal;
  }

  leavePlace({ keepsInput }: { readonly keepsInput: boolean }): void {
    this.#gate.discardLoaders();
    this.unsay('changes');
    if (keepsInput) return;
    const left = this.#place;
    this.#place = new AbortController();
    left.abort();
    this.#gate.discard();
  }

  asLoader<T>(work: () => T): T {
    return this.#gate.asLoader(work);
  }

  /** Storage has responded late, and the saved session has replaced the one in use. */
  onRestored(listener: () => void): void {
    this.#restoreListeners.add(listener);
  }

  /** The user's clusters in all sessions, the most recently used first. */
  savedClusters(): readonly SavedCluster[] {
    return this.#switcher.savedClusters();
  }

  /** The name of this session in storage. */
  get savedName(): string {
    return this.#switcher.currentName();
  }

  /** Whether storage has responded, so that `savedClusters` is complete. */
  get hasStorage(): boolean {
    return this.#saver.isHere;
  }

  /** Records when the Playground showed the current branch. 0 keeps it from ever being opened as the latest. */
  markUsed(atMs: number): void {
    this.#switcher.markUsed(atMs);
  }

  /** Switches to a saved session, and cancels a replay. Resolves to false if there is none of this name. */
  async openSaved(name: string): Promise<boolean> {
    let exists = false;
    await this.#gate.run({ kind: 'open-session' }, async () => {
      exists = await this.#switcher.openSaved(name);
    });
    return exists;
  }

  /** Switches to the user's own session of a preset, also from a link that has the same preset. */
  openOwn(preset: string): Promise<void> {
    return this.#gate.run({ kind: 'open-session' }, () => this.#switcher.openOwn(preset));
  }

  /** Returns false if this preset has no legacy session. */
  offerLegacySession(): boolean {
    return this.#switcher.offerLegacySession();
  }

  // Actions

  /**
   * Calls `handle` at once or, during a replay, after the replay and all earlier input. The methods below do this
   * themselves. Use it for input that has to read the cluster's state first.
   */
  whenCurrent<T extends Input>(input: T, handle: InputHandler<T>): Promise<void> {
    this.#recovery.remindIfStopped();
    return this.#gate.run(input, handle);
  }

  /** Removes input that is still waiting: all of it by default. */
  discardInput(matches?: (input: Input) => boolean): void {
    this.#gate.discard(matches);
  }

  /** Runs an action at the playhead. Its names are local to the cluster in focus. */
  act(action: Action): Promise<void> {
    return this.#act(action, () => this.clusters.meant(action));
  }

  /** Like `act`, for an action that already uses the world's names, such as a line that the user typed. */
  actAsIs(action: Action): Promise<void> {
    return this.#act(action, () => action);
  }

  #act(action: Action, inWorldNames: () => Action): Promise<void> {
    if (!isStudentAction(action) && this.#refuses('anyAction')) return Promise.resolve();
    return this.whenCurrent(action, () => this.#actions.run(inWorldNames()));
  }

  kubectl(line: string, session = 't1', files?: Readonly<Record<string, string>>): Promise<void> {
    return this.act({ kind: 'kubectl', session, line, ...(files === undefined ? {} : { files }) });
  }

  /** A federation's control plane runs no Pods, so there the command goes to the first member cluster. */
  runFirstPod(): Promise<void> {
    const { cluster, clusters } = this.state;
    return this.kubectl(
      cluster === clusters[0] ? commandForCluster(clusters[1] ?? '', FIRST_POD_COMMAND) : FIRST_POD_COMMAND,
    );
  }

  // Branches and undo

  undo(): void {
    if (this.state.engine === 'broken') void this.undoFailedAction();
    else if (!this.#refuses('rewind'))
      void this.whenCurrent({ kind: 'undo' }, () => this.#history.undoOrRedo('undo'));
  }

  redo(): void {
    void this.whenCurrent({ kind: 'redo' }, () => this.#history.undoOrRedo('redo'));
  }

  /** Moves cards on the map, as an undoable step. */
  arrange(moves: CardMoves): void {
    void this.whenCurrent({ kind: 'arrange' }, () => this.#history.arrange(moves));
  }

  /** Bookmarks the playhead's time on the current branch. An empty name removes the bookmark. */
  mark(name: string): void {
    void this.whenCurrent({ kind: 'bookmark' }, () => this.#history.setBookmark(name));
  }

  /** Starts a fresh cluster on a new branch. The other branches stay, and undo leads back. */
  begin(name?: string): Promise<void> {
    if (this.#refuses('reset')) return Promise.resolve();
    this.branchChanges += 1;
    return this.whenCurrent({ kind: 'begin' }, () => this.#history.begin(name));
  }

  /** Continues from the playhead on a new branch, and leaves the current one as it is. */
  fork(name: string): Promise<void> {
    return this.whenCurrent({ kind: 'fork' }, () => this.#history.fork(name));
  }

  /** Continues from `atUs` on a new branch, on which these later actions are already taken. */
  forkWith(name: string, atUs: number, entries: readonly JournalEntry[]): Promise<void> {
    if (this.#refuses('faults')) return Promise.resolve();
    return this.whenCurrent({ kind: 'fork' }, () => this.#history.fork(name, atUs, entries));
  }

  /** With `keepsPosition`, a later switch back returns to the playhead's instant on the branch that is left. */
  switchBranch(branch: string, { keepsPosition = false } = {}): void {
    this.branchChanges += 1;
    void this.whenCurrent({ kind: 'switch-branch', branch }, (step) =>
      this.#history.switchBranch(step.branch, keepsPosition),
    );
  }

  renameBranch(branch: string, name: string): void {
    void this.whenCurrent({ kind: 'rename-branch', branch, name } as const, (step) =>
      this.#history.commit(step),
    );
  }

  deleteBranch(branch: string): void {
    void this.whenCurrent({ kind: 'delete-branch', branch } as const, (step) => this.#history.commit(step));
  }

  /** Shows another branch beside the current one. Null ends the comparison. */
  compare(branch: string | null): void {
    if (branch === null || !this.#refuses('compare')) this.#history.compare(branch);
  }

  // Clusters

  /** Focuses a cluster. With `fromAfar`, the map keeps showing all clusters. */
  lookInto(cluster: string, { fromAfar = false } = {}): void {
    this.#topology.focus(cluster, fromAfar);
  }

  /** Shows all clusters on the map. */
  lookFromAfar(): void {
    this.#topology.showAll();
  }

  /** The parts and links at any time, for views that have their own playhead. */
  membersAt(us: number): WorldTopology {
    return this.#topology.membersAt(us);
  }

  /** Completion candidates for a kubectl line at the playhead: object keys and, if there are any, contexts. */
  namesFor(line: string): readonly string[] {
    const { us } = this.playhead;
    return this.clusters.namesFor(line, us) ?? this.trace.objectsAt(us).map(({ key }) => key);
  }

  /** The trace of all clusters, with the world's names. */
  get wholeTrace(): TraceWindow {
    return this.state.clusters.length > 0 ? this.clusters.trace : this.trace;
  }

  // Narration

  /** Sets the lesson that supplies the story steps, or null. */
  tellBy(source: StorySource | null): void {
    this.#story.setSource(source);
    this.playhead.told();
  }

  offerNextToStory(): boolean {
    return this.#story.activeSource(this.state)?.takesNext?.() ?? false;
  }

  /** Shows the scene's steps in place of all others, until it is called with null. */
  narrateScene(source: StorySource | null): void {
    this.#story.setScene(source);
    this.playhead.told();
  }

  get storySteps(): readonly StoryStep[] {
    return this.#story.steps(this.state);
  }

  // Selection, map and banners

  /** Sets what the inspector shows, and fetches the details of a hop or event. */
  select(selection: Selection | null): void {
    this.#inspection.select(selection);
  }

  /** Fetches an event's body, headers and diff into `state.details`. */
  inspect(event: EventId): void {
    this.#inspection.inspect(event);
  }

  /** Fetches the impact of the faults at a time into `state.faultImpact`. */
  askFaultImpact(atUs: number): void {
    this.#inspection.askFaultImpact(atUs);
  }

  highlight(keys: readonly string[]): void {
    this.set({ highlight: keys });
  }

  /** `x` and `y` are page pixels. */
  openFaultMenu(target: Selection, x: number, y: number): void {
    if (!this.#refuses('faults')) this.set({ faultMenu: { target, x, y } });
  }

  /** Sends a command to the map, which subscribes with `onView`. */
  view(command: ViewCommand): void {
    for (const listener of this.#viewListeners) listener(command);
  }

  onView(listener: (command: ViewCommand) => void): () => void {
    this.#viewListeners.add(listener);
    return () => this.#viewListeners.delete(listener);
  }

  say(banner: Banner): void {
    showBanner(this.store, banner);
  }

  unsay(id: string): void {
    dismissBanner(this.store, id);
  }

  // Engine

  /** Resolves when the trace is computed up to `us`. */
  waitForFrontier(us: number): Promise<void> {
    return this.#engine.waitForFrontier(us);
  }

  /** Sends a command and passes every update to `listener` until it returns true. Returns the command's id. */
  ask(command: NewCommand, listener: UpdateListener): number {
    return this.#engine.request(command, listener);
  }

  /** For the watchdog: the engine has stopped responding, or responds again. */
  setBusy(isBusy: boolean): void {
    this.#world.setBusy(isBusy);
  }

  restartEngine(): void {
    this.#recovery.restart();
  }

  /** Replaces a hung or crashed engine. */
  recover(reason: EngineFailure): void {
    this.#recovery.onFailure(reason);
  }

  /** Restarts the engine without the action that most likely made it fail. */
  undoFailedAction(): Promise<void> {
    // An undo that is waiting meant the same action, and would now remove another one.
    this.#gate.discard(({ kind }, index) => kind === 'undo' && index === 0);
    return this.#recovery.undoSuspect();
  }
}
