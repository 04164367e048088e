import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Action, SessionStep } from '../../protocol/action.ts';
import type { Command } from '../../protocol/command.ts';
import type { EventId } from '../../protocol/ids.ts';
import type { Update } from '../../protocol/update.ts';
import { withFaultTarget } from '../trace/fault-target.ts';
import {
  afterEngineStep,
  DEFAULT_ARRANGEMENT,
  afterCardMove,
  type CardMoves,
  afterUndoRedo,
} from '../storage/card-arrangement.ts';
import { type StoryStep, readingSeconds, type StorySource } from '../narration/story-step.ts';
import { translatorFor } from '../kit/i18n.ts';
import {
  engineFailedBanner,
  trafficStoppedBanner,
  nothingFoundBanner,
  branchSwitchedBanner,
  AUTO_DISMISS_BANNERS,
  AUTO_DISMISS_IN_MS,
  storageWaitingBanner,
  restoreSessionBanner,
} from './banners.ts';
import { SessionSwap } from '../storage/session-swap.ts';
import { Clusters } from '../trace/clusters/clusters.ts';
import { decisionStorySteps, withDecision } from '../narration/decision-story-steps.ts';
import type { SessionPosition, SavedSession } from '../storage/journal.ts';
import { type JoinedSessions, joinSessions, renamedStep } from '../storage/joined-sessions.ts';
import { SessionSaver } from '../storage/session-saver.ts';
import { commandForCluster } from '../trace/clusters/cluster-lens.ts';
import type { NoteEvent } from '../../protocol/trace.ts';
import type { WorldTopology } from '../trace/machines.ts';
import { type MergeEffect, sessionNameOf } from '../storage/storage-merge.ts';
import { compareRun } from './compare-run.ts';
import { localProvenance } from '../storage/link/run-fingerprint.ts';
import { withUserBookmark, userBookmarksOnBranch } from '../storage/user-bookmark-list.ts';
import { firstPause } from '../playback/pause-conditions.ts';
import { Playhead } from '../playback/playhead.ts';
import type { SessionOptions } from './session-options.ts';
import type { SharedMoment } from '../storage/shared-moment.ts';
import type { RunProvenance } from '../storage/provenance.ts';
import { guestSessionOf } from '../storage/guest-session.ts';
import { type Banner, initialState, freshWorldState, type Selection, type SessionState } from './state.ts';
import { storyOf } from '../narration/story.ts';
import { TraceWindow } from '../trace/trace-window.ts';
import { clientsAt } from '../trace/traffic/responses.ts';
import { TrafficDetailLoader } from '../playback/detail-loader.ts';
import { Waiters } from './waiters.ts';
import { whenReady } from './when-ready.ts';
import { isKnownWorld } from '../storage/worlds.ts';

type Unnumbered<T> = T extends { readonly id: number } ? Omit<T, 'id'> : never;

/** A place of the page, in its pixels. */
export type PageBox = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;

/** What the keys F, + − 0 and Esc ask of the canvas; to move the selected card; or to come nearer to what stands at a place, and null to go back from there. */
export type ViewCommand =
  | 'follow'
  | 'zoom-in'
  | 'zoom-out'
  | 'fit'
  | 'leave'
  | `move-${'left' | 'up' | 'right' | 'down'}`
  | { readonly near: PageBox | null };

/** Longest span that the engine is asked for at once. */
const AHEAD_MAX_IN_US = 20_000_000;
const OF_A_WORLD: ReadonlySet<Update['kind']> = new Set([
  'started',
  'branches',
  'trace',
  'compared',
  'frontier',
  'close-up',
  'told-again',
]);
const FAILURES_MAX = 2;
const STORE_EVERY_MS = 100;
/** The engine speaks so often while it runs on: the page hears that it is alive, and whether an earlier session has come. */
const EVENTS_MAX = 4_000;
export const FIRST_POD_COMMAND = 'kubectl run web --image=nginx:1.27';

/** The page's one session: the engine behind a port, the trace it tells, the playhead, and the state that React renders from. */
export class Session {
  readonly store: StoreApi<SessionState>;
  readonly trace: TraceWindow;
  /** The branch that is shown beside the current one. */
  readonly beside = new TraceWindow();
  readonly playhead: Playhead;
  /** Where a world has several clusters, `trace` is that of the one that the page looks into. */
  readonly clusters = new Clusters();
  /** Null in a second look at the same instant: there the playhead is another's. */
  private readonly closerLook: TrafficDetailLoader | null;
  private readonly options: SessionOptions;
  private readonly keeper: SessionSaver;
  private readonly stopPlayhead: () => void;
  private seed: number;
  private preset: string;
  /** The command that computes on for whoever waits for an instant; 0 while there is none. */
  private runForWaiters = 0;
  private nextId = 1;
  private failures = 0;
  private startId = 0;
  private faultImpactAtUs = 0;
  private faultImpactId = 0;
  /** The last command that had a cluster told anew. */
  private lookId = 0;
  private playedTo = new Map<string, number>();
  /** Where the playhead stood on a branch that was left for a fresh beginning. */
  private leftAt = new Map<string, number>();
  /** By which address the session came, if by any; and the name of the session that was left for it. */
  private guest: Pick<SessionPosition, 'guest' | 'left'> = {};
  private changeover: SessionSwap | null = null;
  /** True from the start of a world until the playhead stands in it. */
  private isBooting = false;
  /** True until the engine speaks of the world that was started last: what it says of the one before is void. */
  private isDeaf = false;
  private askedUntilUs = 0;
  private teller: StorySource | null = null;
  /** From when requests found no more room until people outside have stopped. */
  private isEndingRequests = false;
  /** What changes now comes from a link. */
  isLending = false;
  private told: { readonly key: string; readonly storySteps: readonly StoryStep[] } = {
    key: '',
    storySteps: [],
  };
  private restoreTo: { readonly us: number; readonly made?: RunProvenance | undefined } | null = null;
  private lastStoreMs = Number.NEGATIVE_INFINITY;
  private firstMembers: WorldTopology = { roster: [], links: [] };
  private lastMachine: NoteEvent | undefined;
  private readonly waiters = new Waiters();
  private readonly viewListeners = new Set<(command: ViewCommand) => void>();
  private readonly updateListeners = new Set<(update: Update) => void>();

  constructor(options: SessionOptions) {
    this.options = options;
    this.seed = options.seed;
    this.preset = options.preset;
    this.keeper = new SessionSaver({
      journal: options.journal,
      placeNow: () => this.place(),
      stands: () =>
        this.state.engine === 'ready' && !this.isBooting && (this.changeover?.stand ?? null) === null,
      isOffered: (preset) => isKnownWorld(preset, options.preset),
      arrived: (arrival) => this.arrived(arrival),
      prepare: (step) => this.prepare(step),
    });
    this.store = createStore<SessionState>(() => ({ ...initialState, ...options.settings }));
    this.trace = options.trace ?? new TraceWindow();
    this.playhead = options.playhead ?? this.ownPlayhead();
    this.closerLook = options.playhead === undefined ? this.ownCloserLook() : null;
    this.stopPlayhead = this.playhead.subscribe(() => this.playheadMoved());
    options.port.onUpdate((update) => this.receive(update));
  }

  private ownPlayhead(): Playhead {
    return new Playhead({
      trace: this.trace,
      beside: this.beside,
      storySteps: () => this.storySteps,
      besideStorySteps: () => (this.state.compare === null ? [] : storyOf(this.beside, this.state.depth)),
      secondsOf: (storyStep) => this.secondsOf(storyStep),
      onward: () => this.teller?.onward?.() ?? null,
      awaits: () => this.teller?.awaits?.() ?? false,
      ownMarks: () => userBookmarksOnBranch(this.state).map((mark) => mark.atUs),
      stopBetween: (fromUs, toUs) => this.pauseBetween(fromUs, toUs),
      fetches: (us, direction) => this.closerLook?.fetches(us, direction) ?? false,
      frames: this.options.frames,
      run: (untilUs, eventsMax) => this.send({ kind: 'run', untilUs: Math.floor(untilUs), eventsMax }),
      nothingFound: (span) => this.say(nothingFoundBanner(span)),
    });
  }

  private ownCloserLook(): TrafficDetailLoader {
    return new TrafficDetailLoader({
      trace: this.trace,
      playhead: this.playhead,
      opened: () => {
        const { selection } = this.state;
        return selection?.kind === 'hop' || selection?.kind === 'event' ? Number(selection.id) : 0;
      },
      ask: (fromUs, toUs, about) => this.send({ kind: 'look-closely', fromUs, toUs, about }),
    });
  }

  /** A view that is no longer looked at lets go of the playhead. */
  close(): void {
    this.stopPlayhead();
  }

  get state(): SessionState {
    return this.store.getState();
  }

  set(change: Partial<SessionState>): void {
    this.store.setState(change);
  }

  /**
   * Starts at once: at a moment that came by link, or in a fresh cluster. What an earlier visit left comes when the storage answers, however late
   * (`arrived`). Resolves when it has answered, or refused; until then everything can be done.
   */
  async start(shared: SharedMoment | null = null): Promise<void> {
    if (this.startId > 0 && shared !== null) return this.openShared(shared);
    if (shared !== null) {
      this.settleIn(guestSessionOf(shared));
      this.keeper.beginWith(shared.saved.steps);
      this.lend(shared.view);
    }
    this.startWorld();
    await this.comeBack();
  }

  /** Asks the storage again: at the start, and when the page comes back after `leave`. */
  comeBack(): Promise<void> {
    // The journal has told that the storage refuses: the session goes on without it.
    return this.keeper.open().catch(() => undefined);
  }

  /** The page is left, perhaps for good: everything is noted at once, and another page may have the storage. */
  leave(): void {
    this.keeper.rest();
  }

  /** Shows a moment that came by link. The person's own session is set aside, and a banner leads back to it. */
  async openShared(shared: SharedMoment): Promise<void> {
    const saved = guestSessionOf(shared);
    if (sessionNameOf(saved.place) === sessionNameOf(this.place())) {
      await this.waitForFrontier(saved.place.playheadUs);
      this.playhead.pause();
      this.playhead.seek(saved.place.playheadUs);
    } else
      await this.exchange(sessionNameOf(saved.place), saved.place, saved, {
        left: this.guest.left ?? sessionNameOf(this.place()),
      });
    this.lend(shared.view);
  }

  /** Shows things as a link wants them, which is no choice of the reader's. */
  private lend(view: SharedMoment['view']): void {
    this.isLending = true;
    this.set(view);
    this.isLending = false;
  }

  /** Goes to a session that was set aside; the one that is left takes its place there. */
  private async exchange(
    name: string,
    fresh: SessionPosition,
    other: SavedSession | null = null,
    { left, as }: { readonly left?: string; readonly as?: string } = {},
  ): Promise<SavedSession | null> {
    this.playhead.pause();
    const exchanged = this.keeper.exchange(name, fresh, other, as);
    // What is done from now on is meant for the other session.
    this.set({ engine: 'starting' });
    const next = await exchanged;
    this.forgetShown();
    this.settleIn(next ?? { steps: [], place: fresh });
    if (left !== undefined) this.guest = { ...this.guest, left };
    if (next === null) this.restoreTo = null;
    this.startWorld();
    this.sayGuest();
    return next;
  }

  private freshPlace(preset: string): SessionPosition {
    return { seed: this.seed, preset, playheadUs: BOOT_UNTIL_US, playedTo: {}, bookmarks: [] };
  }

  private sayGuest(): void {
    const { guest, left } = this.guest;
    if (guest === undefined || left === undefined) this.unsay('session');
    else this.say(restoreSessionBanner('own', () => this.goBackTo(left)));
  }

  private goBackTo(name: string): void {
    this.unsay('session');
    void this.exchange(name, this.freshPlace(this.options.preset));
  }

  /** The storage has answered. */
  private arrived(arrival: MergeEffect): void {
    this.unsay(storageWaitingBanner.id);
    if (arrival.kind === 'same') return this.sayGuest();
    if (arrival.kind === 'beside') {
      const { name } = arrival;
      if (this.guest.guest === undefined)
        return this.say(restoreSessionBanner('world', () => this.goBackTo(name)));
      this.guest = { ...this.guest, left: name };
      return this.sayGuest();
    }
    const isSeen = this.state.engine === 'ready' && !this.isBooting;
    const saved = arrival.kind === 'joined' ? arrival.joined.saved : arrival.saved;
    if (!isSeen || sessionNameOf(saved.place) !== sessionNameOf(this.place())) {
      this.settleIn(saved);
      this.startWorld();
      if (arrival.kind === 'joined') this.sayBehind(arrival.joined);
      else this.sayGuest();
    } else if (arrival.kind === 'joined') this.stayBefore(arrival.joined);
    else {
      // Nothing was done here: the kept session takes the place of the fresh cluster as soon as it is computed.
      const { rename } = this.joinedHere(saved);
      // At once: what is done meanwhile is written with the page's place.
      this.set({ arrangement: saved.place.arrangement ?? this.state.arrangement });
      const startId = this.sendStart(saved.place.playheadUs);
      this.changeover = new SessionSwap({ startId, rename, bookmarks: saved.place.bookmarks, stand: saved });
    }
  }

  private joinedHere(earlier: SavedSession): JoinedSessions {
    return joinSessions(earlier, { steps: [], place: this.place() });
  }

  /** Something was done here: the page goes on as it is, and the kept session comes to lie before it. */
  private stayBefore(joined: JoinedSessions): void {
    const { rename, saved, earlier } = joined;
    const { bookmarks } = earlier.place;
    this.rememberAll(saved.place);
    this.playhead.setPace(saved.place.pace ?? {});
    this.set({ arrangement: saved.place.arrangement ?? DEFAULT_ARRANGEMENT });
    this.sayBehind(joined);
    const untilUs = Math.min(this.askedUntilUs, this.trace.frontierUs + AHEAD_MAX_IN_US);
    const startId = this.sendStart(Math.max(untilUs, this.trace.frontierUs));
    this.changeover = new SessionSwap({ startId, rename, bookmarks, stand: null });
  }

  private sayBehind({ left }: JoinedSessions): void {
    this.say(
      restoreSessionBanner('behind', () => {
        this.unsay('session');
        this.switchBranch(left);
      }),
    );
  }

  /** A step that is taken while the engine computes the kept session is meant for what the page shows. */
  private prepare(step: SessionStep): readonly SessionStep[] {
    const { changeover } = this;
    if (changeover === null) return [step];
    const { stand } = changeover;
    if (stand === null) return [renamedStep(step, changeover.rename)];
    if (step.kind === 'undo' || step.kind === 'redo') return [];
    const joined = this.joinedHere(stand);
    changeover.stand = null;
    this.rememberAll(joined.saved.place);
    this.sayBehind(joined);
    const begin = { kind: 'begin', atUs: this.trace.frontierUs } as const;
    return step.kind === 'begin' ? [step] : [begin, renamedStep(step, changeover.rename)];
  }

  private rememberAll({ playedTo, leftAt = {} }: SessionPosition): void {
    this.playedTo = new Map(Object.entries(playedTo));
    this.leftAt = new Map(Object.entries(leftAt));
  }

  /** The engine has computed the kept session. */
  private changeOver({ stand, rename, bookmarks }: SessionSwap, updates: readonly Update[]): void {
    this.changeover = null;
    if (stand !== null) {
      // It stands where it was left, although the fresh cluster was playing.
      this.playhead.pause();
      this.forgetShown();
      this.settleIn(stand);
      this.clearWorld();
      this.sayGuest();
      for (const update of updates) this.handle(update);
      return;
    }
    const { compare } = this.state;
    const marks = this.state.bookmarks.map((mark) => ({ ...mark, branch: rename(mark.branch) }));
    this.set({ bookmarks: [...bookmarks, ...marks], compare: null });
    for (const update of updates) {
      if (update.kind === 'branches') this.set({ branches: update.branches, branch: update.current });
      else if (update.kind === 'trace') {
        this.trace.apply(this.clusters.seen({ ...update, rewindToUs: 0, keptEvents: 0 }));
        this.set({ frontierUs: update.frontierUs, branch: update.branch });
      }
    }
    if (compare !== null) this.compare(rename(compare));
    this.wakeFrontierWaiters();
  }

  /** A person does something at the playhead. The journal is written first, so that a crash loses nothing. */
  act(action: Action): Promise<void> {
    return this.actAsIs(this.clusters.meant(action));
  }

  /** The same, where every name is already that of the world: a line that was typed, or something done to another cluster than the one that is looked into. */
  actAsIs(action: Action): Promise<void> {
    if (this.state.engine === 'starting') return whenReady(this.store).then(() => this.actAsIs(action));
    // From afar the story is that of the cluster in which something was done last, unless somebody tells of all.
    if (this.state.allClusters && this.teller === null)
      this.lookInto(this.clusters.concernedBy(action), { fromAfar: true });
    const atUs = Math.floor(this.playhead.us);
    const playedToUs = Math.floor(this.playhead.playedToUs);
    if (!this.state.hasActed && this.state.splitTab === 'nodes') this.set({ splitTab: 'pods' });
    this.set({ hasActed: true, arrangement: afterEngineStep(this.state.arrangement) });
    const step = {
      kind: 'act',
      atUs,
      playedToUs,
      action: withFaultTarget(this.trace, action, atUs),
    } as const;
    return this.keeper.take(step, (taken) => {
      if (taken.kind !== 'act') return this.carryOut(taken);
      this.rememberPlayed(this.branchNow, playedToUs);
      this.playhead.acted();
      this.send(taken);
      if (!this.state.reducedMotion) this.playhead.play();
    });
  }

  /** Writes a step down, then sends it. */
  private take(step: SessionStep): Promise<void> {
    return this.keeper.take(step, (taken) => this.carryOut(taken));
  }

  private carryOut(step: SessionStep): void {
    const id = this.send(step);
    if (step.kind === 'begin') this.changeover?.waitFor(id);
  }

  /** What the engine calls the branch that is shown. */
  private get branchNow(): string {
    return this.changeover?.rename(this.state.branch) ?? this.state.branch;
  }

  kubectl(line: string, session = 't1', files?: Readonly<Record<string, string>>): Promise<void> {
    return this.act({ kind: 'kubectl', session, line, ...(files === undefined ? {} : { files }) });
  }

  /** The one button of the first screen. The cluster above others runs no Pods: there it goes to the first of those. */
  runFirstPod(): Promise<void> {
    const { cluster, clusters } = this.state;
    return this.kubectl(
      cluster === clusters[0] ? commandForCluster(clusters[1] ?? '', FIRST_POD_COMMAND) : FIRST_POD_COMMAND,
    );
  }

  /** What is told from now on is of this cluster, under its own names. The map shows it, or goes on showing all. */
  lookInto(cluster: string, { fromAfar = false } = {}): void {
    if (!this.state.clusters.includes(cluster)) return;
    this.set({ allClusters: fromAfar });
    if (cluster === this.state.cluster) return;
    this.set({ cluster, selection: null, pinned: false, xray: null, inside: null, highlight: [] });
    this.lookId = this.send({ kind: 'tell-again' });
  }

  /** Keys of the objects that a line of kubectl may name at the playhead; of several clusters those of its context, and the contexts. */
  namesFor(line: string): readonly string[] {
    const { us } = this.playhead;
    return this.clusters.namesFor(line, us) ?? this.trace.objectsAt(us).map(({ key }) => key);
  }

  /** All that happens, under the names that the world has for it: of several clusters `trace` tells one only. */
  get wholeTrace(): TraceWindow {
    return this.state.clusters.length > 0 ? this.clusters.trace : this.trace;
  }

  /** The map shows all clusters again. */
  lookFromAfar(): void {
    if (this.state.clusters.length > 0) this.set({ allClusters: true, xray: null, inside: null });
  }

  private looked(update: Extract<Update, { kind: 'told-again' }>): void {
    if (update.id !== this.lookId) return;
    this.firstMembers = this.clusters.turnTo(this.state.cluster);
    this.lastMachine = undefined;
    this.set(this.firstMembers);
    this.trace.apply(this.clusters.seen(update.trace));
    this.playhead.told();
  }

  undo(): void {
    if (!this.turnsMove('done')) void this.take({ kind: 'undo' });
  }

  redo(): void {
    if (!this.turnsMove('undone')) void this.take({ kind: 'redo' });
  }

  /** Puts cards of the map elsewhere; undo and redo take it in turn with the acts. */
  arrange(moves: CardMoves): void {
    if (JSON.stringify(moves) === JSON.stringify(this.state.arrangement.moves)) return;
    this.set({ arrangement: afterCardMove(this.state.arrangement, moves) });
    void this.keeper.saveNow();
  }

  /** Undoes or redoes a move, if that is what is next. */
  private turnsMove(from: 'done' | 'undone'): boolean {
    const branch = this.state.branches.find(({ id }) => id === this.state.branch);
    const engineCan = branch?.[from === 'done' ? 'canUndo' : 'canRedo'] === true;
    const { after, isMove } = afterUndoRedo(this.state.arrangement, from, engineCan);
    this.set({ arrangement: after });
    if (isMove) void this.keeper.saveNow();
    return isMove;
  }

  /** A fresh cluster at its first instant, on a branch of its own: what was done stays on the others, and undo leads back. */
  async begin(name?: string): Promise<void> {
    if (this.state.engine === 'starting') await whenReady(this.store);
    this.playhead.pause();
    this.leftAt.set(this.branchNow, Math.floor(this.playhead.us));
    this.set({ ...freshWorldState, arrangement: afterEngineStep(this.state.arrangement) });
    await this.take({ kind: 'begin', atUs: BOOT_UNTIL_US, ...(name === undefined ? {} : { name }) });
  }

  /** The same cluster at the same instant, on a branch of its own: whoever comes back finds this one as it is now. */
  async fork(name: string): Promise<void> {
    if (this.state.engine === 'starting') await whenReady(this.store);
    this.playhead.pause();
    const atUs = Math.floor(this.playhead.us);
    this.leftAt.set(this.branchNow, atUs);
    await this.take({ kind: 'fork', atUs, name });
  }

  /** Begins afresh. Only an engine that is broken for good loses what broke it. */
  reset(): Promise<void> {
    return this.state.engine === 'broken' ? this.startOver() : this.begin();
  }

  /** What broke the engine is kept: a later release may get on with it. */
  private async startOver(): Promise<void> {
    const failed = `failed ${sessionNameOf(this.place())}`;
    await this.exchange('', this.freshPlace(this.preset), null, { as: failed });
    this.say(restoreSessionBanner('failed', () => this.goBackTo(failed)));
  }

  /** Another world: a fresh session in it, or the one that was left there, at the instant where it was left. */
  async changeWorld(preset: string): Promise<void> {
    // Whoever asks early, as a lesson may that is opened at once, means it all the same.
    while (this.state.engine === 'starting') await whenReady(this.store);
    if (preset === this.preset) return;
    const fresh = this.freshPlace(preset);
    const known = await this.exchange(sessionNameOf(fresh), fresh);
    this.say({ id: 'world', tone: 'note', text: { code: `shell.banner.world${known ? 'Again' : ''}` } });
  }

  /** Who tells what is seen from now on; null = the free story again. */
  tellBy(teller: StorySource | null): void {
    this.teller = teller;
    this.told = { key: '', storySteps: [] };
    this.playhead.told();
  }

  /** The chosen moments of the current branch, as far as it is computed; the same list while nothing changed. */
  get storySteps(): readonly StoryStep[] {
    const { depth, inside } = this.state;
    const key = `${this.trace.version} ${depth} ${inside ?? ''}`;
    if (this.told.key !== key) {
      const storySteps = this.teller?.storySteps(this.trace) ?? storyOf(this.trace, depth);
      const decision = inside === null ? [] : decisionStorySteps(this.trace, inside);
      this.told = { key, storySteps: withDecision(storySteps, decision) };
    }
    return this.told.storySteps;
  }

  /** How long a beat takes to read in the reader's language; at Wire nothing is read aloud, and things last as long as they take to be seen. */
  private secondsOf(storyStep: StoryStep): number {
    if (this.state.depth === 3) return 0;
    const t = translatorFor(this.state.locale);
    return readingSeconds(`${t.say(storyStep.what)} ${t.say(storyStep.why)}`);
  }

  /** The session that is shown from the next start of a world on, and where it stands. */
  private settleIn({ steps, place }: SavedSession): void {
    const { seed, preset, playheadUs: us, bookmarks, guest, left, pace, made } = place;
    this.seed = seed;
    this.preset = preset;
    this.guest = { ...(guest === undefined ? {} : { guest }), ...(left === undefined ? {} : { left }) };
    this.rememberAll(place);
    this.restoreTo = { us, made };
    this.set({ bookmarks, arrangement: place.arrangement ?? DEFAULT_ARRANGEMENT });
    if (pace !== undefined) this.playhead.setPace(pace);
    if (steps.some((step) => step.kind === 'act')) this.set({ hasActed: true, splitTab: 'pods' });
  }

  private forgetShown(): void {
    this.failures = 0;
    for (const id of ['engine', 'refused', 'branch']) this.unsay(id);
    this.set(freshWorldState);
  }

  switchBranch(branch: string): void {
    this.playhead.pause();
    const untilUs = this.leftAt.get(branch) ?? Math.floor(this.playhead.us);
    void this.take({ kind: 'switch-branch', branch, untilUs });
  }

  /** Names the playhead's instant on the current branch; an empty name takes the bookmark away. */
  mark(name: string): void {
    this.set({ bookmarks: withUserBookmark(this.state, Math.floor(this.playhead.us), name) });
    this.keeper.saveSoon(false);
  }

  /** Where something happens that the reader wants to see: time stands still there, and it is shown. */
  private pauseBetween(fromUs: number, toUs: number): number | null {
    const found = firstPause(this.trace, this.state.pauseWhen, fromUs, toUs);
    if (found === null) return null;
    const { event, when } = found;
    this.select({ kind: event.kind === 'hop' ? 'hop' : 'event', id: String(event.id) });
    this.say({ id: 'pause', tone: 'note', text: { code: `transport.paused.${when}` } });
    return event.atUs;
  }

  /** Shows another branch beside the current one, at the same instant; null ends that. */
  compare(branch: string | null): void {
    if (branch === this.state.compare || (branch !== null && branch === this.state.branch)) return;
    this.beside.clear();
    this.set({ compare: branch });
    if (this.changeover === null)
      this.send({ kind: 'compare', branch: branch ?? '', untilUs: this.trace.frontierUs });
  }

  renameBranch(branch: string, name: string): void {
    void this.take({ kind: 'rename-branch', branch, name });
  }

  deleteBranch(branch: string): void {
    void this.take({ kind: 'delete-branch', branch });
  }

  /** Chooses what the inspector shows; a hop or an event also asks for its body. A message that is opened stands still: time pauses. */
  select(selection: Selection | null): void {
    if (selection?.kind === 'hop') this.playhead.pause();
    this.set({ selection, ...(selection === null ? { pinned: false } : {}) });
    if (selection?.kind === 'hop' || selection?.kind === 'event') this.inspect(Number(selection.id));
  }

  /** There is no room for more requests: people outside stop, before the tab does. */
  private endRequests(): void {
    const { us, playedToUs } = this.playhead;
    const clients = clientsAt(this.trace, us);
    if (this.isEndingRequests || clients === null || clients.perSecond === 0 || us < playedToUs) return;
    this.isEndingRequests = true;
    const { url, keptConnections } = clients;
    void this.act({ kind: 'traffic', traffic: { url, perSecond: 0, keptConnections, headers: [] } });
    this.say(trafficStoppedBanner);
  }

  /** Asks for body, headers and diff of an event; the answer appears in `details`. */
  inspect(event: EventId): void {
    if (this.state.details[event] !== undefined || !Number.isFinite(event)) return;
    this.set({ details: { ...this.state.details, [event]: null } });
    this.send({ kind: 'inspect', event });
  }

  /** Asks what the faults at an instant do; the answer appears in `blast`. */
  askFaultImpact(atUs: number): void {
    this.faultImpactAtUs = Math.floor(atUs);
    this.faultImpactId = this.send({ kind: 'fault-impact', atUs: this.faultImpactAtUs });
  }

  highlight(keys: readonly string[]): void {
    this.set({ highlight: keys });
  }

  /** Opens the menu of what may go wrong with a thing; places are pixels of the page. */
  openFaultMenu(target: Selection, x: number, y: number): void {
    this.set({ faultMenu: { target, x, y } });
  }

  /** Keys and the palette speak to the canvas this way; the canvas listens with `onView`. */
  view(command: ViewCommand): void {
    for (const hear of this.viewListeners) hear(command);
  }

  onView(hear: (command: ViewCommand) => void): () => void {
    this.viewListeners.add(hear);
    return () => this.viewListeners.delete(hear);
  }

  say(banner: Banner): void {
    this.set({ banners: [...this.state.banners.filter((known) => known.id !== banner.id), banner] });
    if (AUTO_DISMISS_BANNERS.has(banner.id)) setTimeout(() => this.unsay(banner.id), AUTO_DISMISS_IN_MS);
  }

  unsay(id: string): void {
    if (this.state.banners.some((banner) => banner.id === id))
      this.set({ banners: this.state.banners.filter((banner) => banner.id !== id) });
  }

  /** Resolves when virtual time is computed up to `us`: for tests and films. */
  waitForFrontier(us: number): Promise<void> {
    if (this.trace.frontierUs >= us) return Promise.resolve();
    const computed = this.waiters.until(us);
    this.runTo(us);
    return computed;
  }

  /** Sends a command and hands every update to `listen` until it returns true. Returns the command's id, which its answer has, too. */
  ask(command: Unnumbered<Command>, listen: (update: Update) => boolean): number {
    const hear = (update: Update) => {
      if (listen(update)) this.updateListeners.delete(hear);
    };
    this.updateListeners.add(hear);
    return this.send(command);
  }

  /** The engine has been silent for a while, or speaks again. */
  setBusy(busy: boolean): void {
    if (busy && this.state.engine === 'ready') this.set({ engine: 'busy' });
    else if (!busy && this.state.engine === 'busy') this.set({ engine: 'ready' });
  }

  /** The engine is stuck or broken. A new one replays the journal up to the same instant; the third failure in a row ends that. */
  recover(reason: 'hang' | 'broken'): void {
    this.failures += 1;
    this.rememberPlayed(this.state.branch, Math.floor(this.playhead.playedToUs));
    // Before the first picture there is no place to come back to but the one that was meant.
    if (!this.isBooting) this.restoreTo = { us: Math.floor(this.playhead.us) };
    this.playhead.pause();
    this.options.port.respawn();
    if (this.failures > FAILURES_MAX) {
      this.set({ engine: 'broken' });
      this.say(engineFailedBanner);
      return;
    }
    this.set({ engine: 'restarting' });
    this.say({ id: 'engine', tone: 'problem', text: { code: `shell.banner.${reason}` } });
    this.startWorld();
  }

  private startWorld(): void {
    this.changeover = null;
    this.runForWaiters = 0;
    this.clearWorld();
    // While an earlier session is still to come, a fresh cluster is booted piece by piece: its place can be taken at any time. A first visit need not wait for that.
    const isAwaited = !this.keeper.isHere && this.restoreTo === null && this.options.journal.expects();
    const untilUs = Math.max(BOOT_UNTIL_US, this.restoreTo?.us ?? 0);
    this.startId = this.sendStart(isAwaited ? 0 : untilUs);
    this.isDeaf = true;
  }

  private clearWorld(): void {
    this.trace.clear();
    this.closerLook?.forget();
    this.beside.clear();
    this.set({ compare: null, world: this.preset });
    this.playhead.place(0, 0);
    this.isBooting = true;
    if (this.state.engine !== 'restarting') this.set({ engine: 'starting' });
  }

  private sendStart(untilUs: number): number {
    this.askedUntilUs = 0;
    return this.send({ kind: 'start', record: this.keeper.recordOf(this.seed, this.preset), untilUs });
  }

  private runTo(us: number): number {
    return this.send({ kind: 'run', untilUs: us, eventsMax: EVENTS_MAX });
  }

  private send(command: Unnumbered<Command>): number {
    const id = this.nextId;
    this.nextId += 1;
    if (command.kind === 'run') this.askedUntilUs = Math.max(this.askedUntilUs, command.untilUs);
    this.options.port.post({ ...command, id } as Command);
    return id;
  }

  private receive(update: Update): void {
    const { changeover } = this;
    const { now, isOver } = changeover?.sift(update) ?? { now: [update], isOver: false };
    if (isOver && changeover !== null) this.changeOver(changeover, now);
    else for (const told of now) this.handle(told);
    for (const hear of this.updateListeners) hear(update);
  }

  private handle(update: Update): void {
    if (update.kind === 'started' && update.id === this.startId) this.isDeaf = false;
    if (this.isDeaf && OF_A_WORLD.has(update.kind)) return;
    switch (update.kind) {
      case 'started':
        this.started(update);
        break;
      case 'trace':
        this.tracked(update);
        break;
      case 'told-again':
        this.looked(update);
        break;
      case 'compared':
        if (update.trace.branch === this.state.compare)
          this.beside.apply(this.clusters.seenBeside(update.trace));
        break;
      case 'branches':
        this.branched(update);
        break;
      case 'frontier':
        if (update.id === this.runForWaiters) this.runForWaiters = 0;
        if (this.isBooting) return this.bootOn();
        this.failures = 0;
        this.playhead.ran();
        this.set({ frontierUs: update.frontierUs });
        if (update.isFull === true) this.endRequests();
        this.wakeFrontierWaiters();
        break;
      case 'close-up':
        this.closerLook?.came(this.clusters.seenClosely(update.closeUp));
        this.playhead.fetched();
        break;
      case 'detail':
        if (update.detail !== null)
          this.set({ details: { ...this.state.details, [update.detail.event]: update.detail } });
        break;
      case 'fault-impact':
        if (update.id === this.faultImpactId)
          this.set({ faultImpact: { atUs: this.faultImpactAtUs, rows: update.rows } });
        break;
      case 'refused':
        this.runForWaiters = 0;
        this.playhead.answered();
        this.playhead.ran();
        this.say({
          id: 'refused',
          tone: 'problem',
          text: { code: 'shell.banner.refused', params: { message: update.message } },
        });
        break;
      case 'broken':
        this.recover('broken');
        break;
      default:
        break;
    }
  }

  /** Machines come and go rarely: whoever draws parts gets a new list only then. */
  private followMachines(): void {
    const { machines } = this.trace;
    const last = machines.upTo(this.playhead.us).at(-1);
    if (last === this.lastMachine) return;
    this.lastMachine = last;
    this.set(machines.membersAt(this.firstMembers, this.playhead.us));
  }

  /** Who was in the world at an instant: for pictures of other instants than the page's. */
  membersAt(us: number): WorldTopology {
    return this.trace.machines.membersAt(this.firstMembers, us);
  }

  private started(update: Extract<Update, { kind: 'started' }>): void {
    this.firstMembers = this.clusters.begin({ roster: update.roster, links: update.links });
    this.lastMachine = undefined;
    this.set({
      ...this.firstMembers,
      clusters: this.clusters.names,
      cluster: this.clusters.focus,
      allClusters: this.clusters.names.length > 0,
      charts: update.charts,
      epochSeconds: update.epochSeconds,
      branch: update.branch,
    });
  }

  private tracked(update: Extract<Update, { kind: 'trace' }>): void {
    const first = this.trace.frontierUs === 0;
    const other = !first && update.branch !== this.trace.branch;
    if (update.rewindToUs >= 0) {
      this.forgetDetails(update.rewindToUs);
      this.closerLook?.forget();
      this.isEndingRequests = false;
    }
    if (other) this.rememberPlayed(this.trace.branch, this.playhead.playedToUs);
    this.trace.apply(this.clusters.seen(update));
    this.set({ frontierUs: update.frontierUs, branch: update.branch });
    this.keepPlace(update, other);
    if (update.rewindToUs >= 0) this.playhead.answered();
    if (this.isBooting) this.standAfterStart();
    if (this.isBooting && first) this.bootOn();
    this.wakeFrontierWaiters();
  }

  private rememberPlayed(branch: string, us: number): void {
    this.playedTo.set(branch, Math.max(us, this.playedTo.get(branch) ?? 0));
  }

  /** The playhead stays where it is, unless that instant is gone: behind an undone action, behind the end of another branch. */
  private keepPlace(update: Extract<Update, { kind: 'trace' }>, other: boolean): void {
    const head = this.playhead;
    if (other) {
      const us = Math.min(this.leftAt.get(update.branch) ?? head.us, update.frontierUs);
      this.leftAt.delete(update.branch);
      head.place(us, Math.max(us, this.playedTo.get(update.branch) ?? us));
    } else if (update.rewindToUs >= 0 && head.us > update.rewindToUs) {
      this.playedTo.delete(update.branch);
      head.place(update.rewindToUs, update.rewindToUs);
    } else if (head.us > update.frontierUs) head.place(update.frontierUs, update.frontierUs);
  }

  /** The first picture: where the last visit stood, or the booted cluster, with its heartbeats playing. */
  private standAfterStart(): void {
    const us = this.restoreTo?.us ?? BOOT_UNTIL_US;
    if (this.trace.frontierUs < us) return;
    const fresh = this.restoreTo === null;
    const made = this.restoreTo?.made;
    this.restoreTo = null;
    // Ready only now: what is done before the first picture would be done to a cluster that has no leader yet.
    this.isBooting = false;
    this.set({ engine: 'ready' });
    if (this.waitsForStorage()) this.say(storageWaitingBanner);
    this.playhead.place(us, Math.max(us, fresh ? 0 : (this.playedTo.get(this.trace.branch) ?? 0)));
    if (made !== undefined) compareRun(this, this.clusters.wholeOf(this.trace), us, made);
    if (fresh && !this.state.reducedMotion) this.playhead.play();
    // Also who stands still is told what begins at this very instant: that is known only when it is computed further.
    else this.playhead.seek(us);
  }

  /** An earlier session is known to exist, and nothing was said yet of why it is not here. */
  private waitsForStorage(): boolean {
    const isSaid = this.state.banners.some(({ id }) => id === storageWaitingBanner.id);
    return !this.keeper.isHere && !isSaid && this.options.journal.expects();
  }

  private bootOn(): void {
    this.send({ kind: 'run', untilUs: BOOT_UNTIL_US, eventsMax: EVENTS_MAX });
  }

  private forgetDetails(fromUs: number): void {
    const kept: Record<EventId, SessionState['details'][EventId]> = {};
    for (const [id, detail] of Object.entries(this.state.details)) {
      const event = this.trace.eventById(Number(id));
      if (event !== undefined && event.atUs < fromUs) kept[Number(id)] = detail;
    }
    this.set({ details: kept });
  }

  private branched(update: Extract<Update, { kind: 'branches' }>): void {
    const known = this.state.branch;
    this.set({ branches: update.branches, branch: update.current });
    const current = update.branches.find((branch) => branch.id === update.current);
    if (current === undefined) return;
    this.set({ hasActed: current.journal.length > 0 });
    const others = new Set(update.branches.map((branch) => branch.id));
    const starting = this.state.engine === 'starting' || this.state.engine === 'restarting';
    if (!starting && known !== update.current)
      this.say(branchSwitchedBanner(current.name, others.has(known) ? known : undefined));
    this.keeper.saveSoon(false);
    const { compare } = this.state;
    const gone = !update.branches.some((branch) => branch.id === compare);
    if (compare !== null && (gone || compare === update.current)) this.compare(null);
  }

  private playheadMoved(): void {
    const head = this.playhead;
    this.followMachines();
    if (!this.isBooting) this.closerLook?.follow();
    const now = this.options.frames.nowInMs();
    if (head.playing === this.state.playing && head.playing && now - this.lastStoreMs < STORE_EVERY_MS)
      return;
    this.lastStoreMs = now;
    this.set({
      playheadUs: Math.floor(head.us),
      playing: head.playing,
      ambient: head.ambient,
      searching: head.isSearching,
      paceMode: head.mode,
      hopInSeconds: head.hopInSeconds,
      speed: head.speed,
      playedSeconds: head.playedSeconds,
    });
    this.keeper.saveSoon(head.playing);
  }

  private place(): SessionPosition {
    const { branch, bookmarks, arrangement } = this.state;
    const { mode, hopInSeconds, speed, us, playedToUs } = this.playhead;
    const { rename = (name: string) => name, bookmarks: earlier = [] } = this.changeover ?? {};
    return {
      ...this.guest,
      seed: this.seed,
      preset: this.preset,
      playheadUs: Math.floor(us),
      playedTo: { ...Object.fromEntries(this.playedTo), [rename(branch)]: Math.floor(playedToUs) },
      leftAt: Object.fromEntries(this.leftAt),
      bookmarks: [...earlier, ...bookmarks.map((mark) => ({ ...mark, branch: rename(mark.branch) }))],
      pace: { mode, hopInSeconds, speed },
      ...(arrangement === DEFAULT_ARRANGEMENT ? {} : { arrangement }),
      // What is still computed has not come out yet.
      ...(this.isBooting || this.changeover !== null
        ? {}
        : { made: localProvenance(this.clusters.wholeOf(this.trace), Math.floor(us)) }),
    };
  }

  /** Writes where the session stands; also called when the page is hidden. */
  saveNow(): Promise<void> {
    return this.keeper.saveNow();
  }

  private wakeFrontierWaiters(): void {
    const nextUs = this.waiters.wake(this.trace.frontierUs);
    // One at a time: each has several updates, and to ask again at every one would ask for twice as many each time.
    if (nextUs !== null && this.runForWaiters === 0) this.runForWaiters = this.runTo(nextUs);
  }
}
