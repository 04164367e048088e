/** Loads a saved session into the page, and switches between sessions: shared links, other worlds, and back. */
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import { RELEASE } from '../../protocol/release.ts';
import { translatorFor } from '../kit/i18n.ts';
import { withAppendedRun } from '../storage/appended-run.ts';
import { branchRegistryOf } from '../storage/branch-registry.ts';
import { DEFAULT_ARRANGEMENT } from '../storage/card-arrangement.ts';
import { guestSessionOf } from '../storage/guest-session.ts';
import type { SavedSession, SessionPosition } from '../storage/journal.ts';
import { localProvenance } from '../storage/link/run-fingerprint.ts';
import { branchesOfMoment, withMomentShown } from '../storage/moment-branch.ts';
import { FAILED_PREFIX, type SavedCluster, savedClustersOf } from '../storage/saved-clusters.ts';
import type { SharedMoment } from '../storage/shared-moment.ts';
import { sessionNameOf } from '../storage/storage-merge.ts';
import { currentPresetOf, legacyPresetOf } from '../storage/worlds.ts';
import { ColourLog } from '../trace/colour-log.ts';
import {
  branchSwitchedBanner,
  dismissBanner,
  otherTabBanner,
  ownChangesBanner,
  restoreSessionBanner,
  showBanner,
  worldChangedBanner,
} from './banners.ts';
import type { InputGate } from './input-gate.ts';
import type { PreparedRun } from './prepared.ts';
import type { Core } from './session-core.ts';
import { type Banner, freshWorldState } from './state.ts';
import type { WorldLifecycle } from './world-lifecycle.ts';

interface Deps
  extends Core<
    | 'options'
    | 'store'
    | 'engine'
    | 'trace'
    | 'beside'
    | 'clusters'
    | 'playhead'
    | 'player'
    | 'positions'
    | 'saver'
  > {
  readonly world: WorldLifecycle;
  readonly gate: InputGate;
  readonly applyLinkView: (view: SharedMoment['view']) => void;
  readonly switchBranch: (branch: string) => void;
}

interface SwitchOptions {
  /** The session to load if none is saved under the name. */
  readonly fallback?: SavedSession;
  /** The session that the banner leads back to. */
  readonly returnTo?: string;
  /** Saves the current session under this name instead of its own. */
  readonly saveAs?: string;
  /** Returns the session with further steps. */
  readonly extended?: (next: SavedSession) => SavedSession;
  /** The prepared run that those steps are. */
  readonly run?: PreparedRun;
}

export class SessionSwitcher {
  readonly #deps: Deps;
  /** In the stored format: `guest` identifies the link that was opened, `left` the session that it displaced. */
  #link: Pick<SessionPosition, 'guest' | 'left' | 'hasOwnDrafts'> = {};
  #usedAt: SessionPosition['usedAt'];

  constructor(deps: Deps) {
    this.#deps = deps;
    this.#shareColours(deps.trace.colourLog);
    deps.store.subscribe((state, before) => {
      if (state.branch !== before.branch) this.#updateGuest(deps.saver.steps);
    });
  }

  get isLegacyGuest(): boolean {
    return this.#link.guest === this.#deps.store.getState().guest && this.#link.hasOwnDrafts !== true;
  }

  #shareColours(log: ColourLog): void {
    const { trace, beside, clusters } = this.#deps;
    for (const one of [trace, beside, clusters.trace]) one.colourLog = log;
  }

  #updateGuest(steps: SavedSession['steps']): void {
    const { store } = this.#deps;
    const guest = branchRegistryOf(steps).guest ?? this.#link.guest ?? '';
    if (guest !== store.getState().guest) store.setState({ guest });
  }

  /** Everything that is saved besides the steps. */
  position(): SessionPosition {
    const { store, trace, clusters, playhead, player, positions, world } = this.#deps;
    const { branch, bookmarks, arrangement } = store.getState();
    const { seed, preset, isBooting } = world;
    // During a boot, the playhead is still at 0. A reload during a chapter resumes at now.
    const bootUs = isBooting ? (world.resumeAt?.us ?? BOOT_UNTIL_US) : undefined;
    const playheadUs = bootUs ?? player.nowUs;
    const appColours = trace.colourLog.saved;
    return {
      ...this.#link,
      ...(this.#usedAt && { usedAt: this.#usedAt }),
      seed,
      preset,
      playheadUs,
      ...positions.snapshot(branch),
      bookmarks,
      pace: { mode: 'human', hopInSeconds: 1, speed: playhead.speeds.story },
      ...(arrangement === DEFAULT_ARRANGEMENT ? {} : { arrangement }),
      ...(appColours && { appColours }),
      // A run that is still being computed has no fingerprint yet.
      ...(isBooting ? {} : { made: localProvenance(clusters.wholeOf(trace), playheadUs) }),
    };
  }

  /** The name under which the current session would be saved when another one is opened. */
  currentName(): string {
    return sessionNameOf(this.position());
  }

  savedClusters(): readonly SavedCluster[] {
    const { saver } = this.#deps;
    const name = this.currentName();
    return savedClustersOf(new Map([...saver.inactive, [name, saver.current]]), name);
  }

  markUsed(atMs: number): void {
    const { store, saver } = this.#deps;
    // A second tab's untouched cluster must not outrank the work in the first.
    if (saver.steps.length === 0 && saver.inactive.size === 0) return;
    this.#usedAt = { ...this.#usedAt, [store.getState().branch]: atMs };
    saver.saveSoon(false);
  }

  /** Returns false if there is no such session. */
  async openSaved(name: string): Promise<boolean> {
    const { saver, options } = this.#deps;
    if (name === this.currentName()) return true;
    if (!saver.hasInactive(name)) return false;
    await this.#switchTo(name, this.#freshPosition(options.preset));
    return true;
  }

  async openOwn(preset: string): Promise<void> {
    const fresh = { ...this.#freshPosition(preset), seed: this.#deps.options.seed };
    if (sessionNameOf(fresh) !== this.currentName()) await this.#switchTo(sessionNameOf(fresh), fresh);
  }

  /** The Presets sheet does not offer the legacy cluster, so a banner says that its session is there. */
  offerLegacySession(): boolean {
    const { saver, world } = this.#deps;
    const legacy = sessionNameOf({ seed: world.seed, preset: legacyPresetOf(world.preset) });
    if (saver.hasInactive(legacy)) this.#offerReturn('legacy', legacy);
    return saver.hasInactive(legacy);
  }

  /** Makes a session the current one. It appears with the next boot of the world. */
  load({ steps, place: position }: SavedSession): void {
    const { store, positions, world } = this.#deps;
    const {
      seed,
      preset,
      playheadUs: us,
      bookmarks,
      guest,
      left,
      hasOwnDrafts = false,
      pace,
      made,
    } = position;
    world.seed = seed;
    world.preset = preset;
    this.#link = {
      ...(guest === undefined ? {} : { guest, hasOwnDrafts }),
      ...(left === undefined ? {} : { left }),
    };
    this.#usedAt = position.usedAt;
    this.#updateGuest(steps);
    positions.load(position);
    this.#shareColours(new ColourLog(position.appColours));
    const hasActions = steps.some((step) => step.kind === 'act');
    // The first release saved neither a fingerprint nor a turn.
    const isUnversioned = hasActions && [made, guest, position.turn].every((field) => field === undefined);
    const isLink = guest !== undefined;
    world.resumeAt = { us, made, isLink, isUnversioned, isJustShared: isLink && position.turn === undefined };
    // The previous session's branches must not be offered: their ids mean other branches now.
    store.setState({ branches: [], bookmarks, arrangement: position.arrangement ?? DEFAULT_ARRANGEMENT });
    this.#restorePace(pace);
    if (hasActions) store.setState({ hasActed: true });
    this.#offerBranch(position.otherBranch);
  }

  #offerBranch(branch: string | undefined): void {
    const { store, switchBranch } = this.#deps;
    if (branch === undefined) return dismissBanner(store, 'other-tab');
    const go = () => switchBranch(branch);
    showBanner(store, otherTabBanner(go));
  }

  /** Only the speed of stories is saved. Earlier releases also saved a ratio to real time, and a time per message. */
  #restorePace(pace: SessionPosition['pace']): void {
    if (pace?.mode === 'human') this.#deps.playhead.speeds.story = pace.speed / pace.hopInSeconds;
  }

  /** Drops the state that belongs to the session on screen. */
  unload(): void {
    const { store } = this.#deps;
    for (const id of ['engine', 'refused', 'branch', 'moment', 'retargeted', 'changes'])
      dismissBanner(store, id);
    store.setState(freshWorldState(store.getState()));
  }

  /** Loads a shared moment before the first start, without waiting for storage. */
  loadShared(shared: SharedMoment, run: string | undefined): void {
    const { saver, world, applyLinkView } = this.#deps;
    this.load(guestSessionOf(shared));
    world.resumeAt &&= { ...world.resumeAt, run };
    saver.beginWith(shared.saved.steps);
    applyLinkView(shared.view);
  }

  /** The name of the branch that shows a moment again after the user has changed it. */
  get momentName(): string {
    return translatorFor(this.#deps.store.getState().locale)('storage.changes.moment');
  }

  offerChanges(branch: string | undefined): void {
    const { store, switchBranch } = this.#deps;
    if (branch === undefined) return dismissBanner(store, 'changes');
    const updateOther = () => this.#link.guest !== undefined && this.updateLinkBanner();
    const go = () => {
      dismissBanner(store, 'changes');
      updateOther();
      switchBranch(branch);
    };
    showBanner(store, ownChangesBanner(go));
    updateOther();
  }

  async openShared(shared: SharedMoment): Promise<void> {
    const moment = guestSessionOf(shared);
    const name = sessionNameOf(moment.place);
    if (name === this.currentName()) await this.#showMoment(moment, this.momentName);
    else {
      let changed: string | undefined;
      const extended = (found: SavedSession) => {
        if (found === moment) return found;
        const shown = withMomentShown(found, moment, this.momentName);
        changed = shown.changed;
        return shown.saved;
      };
      const returnTo = this.#link.left ?? this.currentName();
      await this.#switchTo(name, moment.place, { fallback: moment, returnTo, extended });
      this.offerChanges(changed);
    }
    this.#deps.applyLinkView(shared.view);
  }

  async openAsBranch(shared: SharedMoment, name: string): Promise<void> {
    const { store, saver, world } = this.#deps;
    const moment = guestSessionOf(shared);
    const { seed, preset, guest } = moment.place;
    const isKnown = branchesOfMoment(saver.current, guest).length > 0;
    const hasWorkInLink =
      (saver.inactive.get(sessionNameOf(moment.place))?.steps.length ?? 0) > moment.steps.length;
    if (seed !== world.seed || preset !== world.preset || (hasWorkInLink && !isKnown))
      return this.openShared(shared);
    if (isKnown) return this.#showMoment(moment, this.momentName);
    await this.#showMoment(moment, name, branchSwitchedBanner(name, store.getState().branch));
  }

  /** Shows a moment in this session. A new branch is saved whole before it is replayed, so a failure loses none of it. */
  async #showMoment(moment: SavedSession, name: string, banner?: Banner): Promise<void> {
    const { store, engine, playhead, saver, world } = this.#deps;
    const us = moment.place.playheadUs;
    this.#deps.player.reset();
    playhead.pause();
    const { current } = saver;
    const { saved: shown, changed } = withMomentShown(current, moment, name);
    const isOnBranch = shown.steps.length === current.steps.length;
    if (isOnBranch && !world.isBooting) {
      await engine.waitForFrontier(us);
      playhead.seek(us);
    } else if (!isOnBranch || world.resumeAt?.us !== us) {
      store.setState({ engine: 'starting' });
      await saver.extend(
        (steps) => withMomentShown({ steps, place: current.place }, moment, name).saved,
        (saved) => {
          this.unload();
          this.load(saved);
          world.resumeAt = { us, plays: false, ...(banner && { banner }) };
          this.#restart();
        },
      );
    }
    this.offerChanges(changed);
  }

  /** A session of another release must be opened by itself first, because that checks and migrates its runs. */
  canOpenRun(run: PreparedRun): boolean {
    const { store, saver, world } = this.#deps;
    const { engine } = store.getState();
    if (!saver.isHere || engine === 'broken' || engine === 'restarting') return false;
    // A link's session, and one with another seed, keep their lessons.
    if (world.seed !== run.seed || (this.#link.guest !== undefined && world.preset === run.preset))
      return false;
    const name = sessionNameOf(run);
    if (name === this.currentName())
      return world.isReady || saver.steps.length === 0 || world.resumeAt?.made?.release === RELEASE;
    const saved = saver.inactive.get(name);
    return saved === undefined || saved.place.made?.release === RELEASE;
  }

  /** Adds a run to the user's session of its world, and starts the engine only once for both. */
  async openRun(run: PreparedRun, name: string | undefined): Promise<void> {
    const { store, playhead, saver } = this.#deps;
    if (sessionNameOf(run) !== this.currentName()) {
      const extended = (next: SavedSession) => withAppendedRun(next, run, name);
      await this.#switchTo(sessionNameOf(run), this.#freshPosition(run.preset), { extended, run });
      return;
    }
    this.#deps.player.reset();
    playhead.pause();
    const place = this.position();
    store.setState({ engine: 'starting' });
    await saver.extend(
      (steps) => withAppendedRun({ steps, place }, run, name),
      (saved) => {
        this.unload();
        this.load(saved);
        this.#restart(run);
      },
    );
  }

  async changeWorld(preset: string): Promise<void> {
    const { store, world } = this.#deps;
    if (preset === world.preset) return;
    const fresh = this.#freshPosition(preset);
    const saved = await this.#switchTo(sessionNameOf(fresh), fresh);
    if (!this.offerLegacySession()) showBanner(store, worldChangedBanner(saved !== null));
  }

  async leaveLegacyCluster(): Promise<void> {
    const { store, saver, world } = this.#deps;
    const name = this.currentName();
    await this.changeWorld(currentPresetOf(world.preset));
    dismissBanner(store, 'world');
    if (saver.hasInactive(name)) this.#offerReturn('legacy', name);
  }

  /** Starts an empty session. The one that broke the engine is kept, because a later release may run it. */
  async abandonFailed(): Promise<void> {
    const saveAs = FAILED_PREFIX + this.currentName();
    const fresh = { ...this.#freshPosition(this.#deps.world.preset), usedAt: { main: Date.now() } };
    await this.#switchTo('', fresh, { saveAs });
    this.#offerReturn('failed', saveAs);
  }

  /** Storage holds a session of another world, or the user's own session while a link is open. */
  onInactiveSession(name: string): void {
    if (this.#link.guest === undefined) return this.#offerReturn('world', name);
    this.#link = { ...this.#link, left: name };
    this.updateLinkBanner();
  }

  offerOwnSession(): void {
    const { guest, left } = this.#link;
    if (guest !== undefined && left === undefined) this.onInactiveSession(sessionNameOf(this.#deps.options));
  }

  /** While a link is open, a banner leads back to the user's own session. The offer of their changes comes first. */
  updateLinkBanner(): void {
    const { store } = this.#deps;
    const { guest, left } = this.#link;
    const offersChanges = store.getState().banners.some(({ id }) => id === 'changes');
    if (guest === undefined || left === undefined || offersChanges) dismissBanner(store, 'session');
    else this.#offerReturn('own', left);
  }

  #offerReturn(reason: 'own' | 'world' | 'failed' | 'legacy', name: string): void {
    const { store, options, gate } = this.#deps;
    const goBack = () => {
      dismissBanner(store, 'session');
      void gate.run({ kind: 'open-session' }, async () => {
        if (name !== this.currentName()) await this.#switchTo(name, this.#freshPosition(options.preset));
      });
    };
    showBanner(store, restoreSessionBanner(reason, goBack));
  }

  /** Saves the current session and loads the named one. Returns null if it had to start a fresh one. */
  #switchTo(
    name: string,
    fresh: SessionPosition,
    { fallback, returnTo, saveAs, extended, run }: SwitchOptions = {},
  ): Promise<SavedSession | null> {
    const { store, playhead, saver, world } = this.#deps;
    this.#deps.player.reset();
    playhead.pause();
    const onExchanged = (next: SavedSession | null) => {
      this.unload();
      this.load(next ?? { steps: [], place: fresh });
      if (returnTo !== undefined) this.#link = { ...this.#link, left: returnTo };
      if (next === null) world.resumeAt = null;
      this.#restart(run);
      this.updateLinkBanner();
    };
    const exchanged = saver.exchange(name, fresh, { fallback, saveAs, extended, onExchanged });
    store.setState({ engine: 'starting' });
    return exchanged;
  }

  /** The engine may have failed since the switch began. This start is not a recovery from that. */
  #restart(run?: PreparedRun): void {
    const { store, world } = this.#deps;
    if (run !== undefined) world.resumeAt = { us: run.atUs, plays: false, run: run.name };
    store.setState({ engine: 'starting' });
    world.start();
  }

  #freshPosition(preset: string): SessionPosition {
    return { seed: this.#deps.world.seed, preset, playheadUs: BOOT_UNTIL_US, playedTo: {}, bookmarks: [] };
  }
}
