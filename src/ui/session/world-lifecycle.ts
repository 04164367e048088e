/** Starts the world in the engine, and follows its boot. */
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import type { Update } from '../../protocol/update.ts';
import { runFingerprint } from '../storage/link/run-fingerprint.ts';
import type { RunProvenance } from '../storage/provenance.ts';
import { earlierVersionBanner, showBanner, storageWaitingBanner } from './banners.ts';
import { compareRun, reportRetargeted } from './compare-run.ts';
import { type LiteralReplay, literalReplayOf, RELEASE_WITHOUT_MISSING_NAMES } from './literal-replay.ts';
import { isClusterOnScreen } from './place.ts';
import type { Core } from './session-core.ts';
import { snapshotKeyOf } from './snapshot-requests.ts';
import type { Banner } from './state.ts';
import { permits } from './permissions.ts';

type Deps = Core<
  | 'options'
  | 'store'
  | 'engine'
  | 'trace'
  | 'beside'
  | 'clusters'
  | 'playhead'
  | 'positions'
  | 'detailLoader'
  | 'saver'
>;

/** Updates that describe one particular world. */
const WORLD_UPDATES: ReadonlySet<Update['kind']> = new Set([
  'started',
  'branches',
  'trace',
  'compared',
  'frontier',
  'close-up',
  'told-again',
]);

interface ResumePoint {
  readonly us: number;
  readonly made?: RunProvenance | undefined;
  readonly isLink?: boolean;
  /** Saved by a version that recorded no fingerprint. */
  readonly isUnversioned?: boolean;
  /** The user has seen this run before the engine was replaced. */
  readonly isRestart?: boolean;
  /** `made` is the sender's, and whoever opened the link reports a difference. */
  readonly isJustShared?: boolean;
  /** Whether playback continues from there. By default, it does only in Live. */
  readonly plays?: boolean;
  /** The name of a prepared run that the session has. */
  readonly run?: string | undefined;
  /** Shown once the run has been replayed. */
  readonly banner?: Banner;
  /** Set during the second replay, and null once that has not matched either. */
  readonly literal?: LiteralReplay | null;
}

export class WorldLifecycle {
  seed: number;
  preset: string;
  /** Where the playhead goes after the next boot, and the fingerprint expected there. Null for a fresh cluster. */
  resumeAt: ResumePoint | null = null;
  /** True from the start of a world until the playhead is placed in it. */
  isBooting = false;
  /** True once any world has booted. */
  hasBeenReady = false;
  readonly #deps: Deps;
  #startId = 0;
  /** True until the engine confirms the latest start. Updates before that belong to the previous world. */
  #isStartPending = false;

  constructor(deps: Deps) {
    this.#deps = deps;
    this.seed = deps.options.seed;
    this.preset = deps.options.preset;
  }

  get hasStarted(): boolean {
    return this.#startId > 0;
  }

  /** Commands with a smaller id went to an earlier world. */
  get startId(): number {
    return this.#startId;
  }

  get isReady(): boolean {
    return this.#deps.store.getState().engine === 'ready' && !this.isBooting;
  }

  /** The engine computes at least up to `aheadUs`, wherever the playhead goes. */
  start(aheadUs = 0, { skipsSnapshot = false } = {}): void {
    const { store, engine, saver, options } = this.#deps;
    // A long replay cannot be interrupted, and its result is no longer wanted.
    if (store.getState().progress !== null) this.replaceEngine();
    engine.endRun();
    // If a saved session is expected, boot in small runs so that it can take over at any time.
    const expectsSession = !saver.isHere && this.resumeAt === null && options.journal.expects();
    this.#clear(expectsSession || this.resumeAt !== null);
    this.#startId = this.#replay(
      expectsSession ? 0 : Math.max(BOOT_UNTIL_US, aheadUs, this.resumeAt?.us ?? 0),
      skipsSnapshot,
    );
    this.#isStartPending = true;
  }

  #replay(untilUs: number, skipsSnapshot: boolean): number {
    const { engine, saver, options } = this.#deps;
    const record = saver.recordOf(this.seed, this.preset, this.resumeAt?.literal?.after);
    const isFresh = saver.steps.length === 0 && untilUs <= BOOT_UNTIL_US;
    const snapshot = isFresh || skipsSnapshot ? undefined : snapshotKeyOf(this.#deps);
    const prepared = skipsSnapshot ? undefined : options.prepared?.filesOf(record, this.resumeAt?.run);
    return engine.send({
      kind: 'start',
      record,
      untilUs,
      ...(snapshot && { snapshot }),
      ...(prepared && { prepared }),
    });
  }

  replaceEngine(): void {
    const { store, options } = this.#deps;
    options.port.respawn();
    store.setState({ progress: null });
  }

  #clear(isRestoring: boolean): void {
    const { store, trace, beside, playhead, detailLoader } = this.#deps;
    this.isBooting = true;
    // First, so that nothing takes the empty trace for the session's state.
    const engine = store.getState().engine === 'restarting' ? 'restarting' : 'starting';
    store.setState({ engine, isRestoring });
    trace.clear();
    detailLoader?.forget();
    beside.clear();
    store.setState({ compare: null, world: this.preset });
    playhead.place(0, 0);
  }

  /** Must see every update. Returns false for those that belong to a previous world. */
  accept(update: Update): boolean {
    if (update.kind === 'started' && update.id === this.#startId) this.#isStartPending = false;
    if (update.kind === 'refused') return update.id >= this.#startId;
    return !this.#isStartPending || !WORLD_UPDATES.has(update.kind);
  }

  continueBoot(): void {
    this.#deps.engine.runUntil(BOOT_UNTIL_US);
  }

  /** Once the trace is long enough, shows the first frame: the resumed position, or the booted cluster playing. */
  tryFinishBoot(): void {
    const { store, trace, playhead, positions } = this.#deps;
    const { resumeAt } = this;
    const us = resumeAt?.us ?? BOOT_UNTIL_US;
    if (trace.frontierUs < us || this.#replaysAgain()) return;
    const isFresh = resumeAt === null;
    this.resumeAt = null;
    // Not ready any earlier: an action would reach a cluster that has no leader yet.
    this.isBooting = false;
    this.hasBeenReady = true;
    playhead.place(us, Math.max(us, isFresh ? 0 : positions.playedToUs(trace.branch)));
    store.setState({ engine: 'ready', isRestoring: false, openedAtUs: us });
    this.#reportSlowStorage();
    if (!isFresh) this.#reportDifferences(resumeAt);
    if (this.#playsAfter(resumeAt)) playhead.play();
    // Seeking makes the engine compute ahead, which the caption for this very instant depends on.
    else playhead.seek(us);
  }

  #playsAfter(resumeAt: ResumePoint | null): boolean {
    const { store, playhead } = this.#deps;
    const state = store.getState();
    if (!isClusterOnScreen(state)) return false;
    if (resumeAt?.plays !== undefined) return resumeAt.plays;
    if (permits(state, 'live') && playhead.isLive) return !playhead.isInPast && resumeAt?.isLink !== true;
    return resumeAt === null && !state.reducedMotion;
  }

  /** Tries retargeted work from 0.1.0 with its names as typed, and keeps that if it gives the recorded run. */
  #replaysAgain(): boolean {
    const { store, trace, clusters, saver } = this.#deps;
    const point = this.resumeAt;
    if (point?.made?.release !== RELEASE_WITHOUT_MISSING_NAMES || point.literal === null) return false;
    if (runFingerprint(clusters.wholeOf(trace), point.us) === point.made.run) {
      if (point.literal !== undefined) void saver.replaceSteps(point.literal.before, point.literal.after);
      return false;
    }
    const literal =
      point.literal === undefined ? literalReplayOf(saver.steps, store.getState().branches) : null;
    if (literal === null && point.literal === undefined) return false;
    this.resumeAt = { ...point, literal };
    this.start();
    return true;
  }

  #reportDifferences({ us, made, isUnversioned, isRestart, isJustShared, banner }: ResumePoint): void {
    const { store, trace, clusters } = this.#deps;
    if (banner !== undefined) showBanner(store, banner);
    if (isRestart === true) return;
    if (made !== undefined && isJustShared !== true)
      compareRun(store, clusters.wholeOf(trace), us, made, 'saved');
    if (!reportRetargeted(store) && isUnversioned === true) showBanner(store, earlierVersionBanner);
  }

  /** A banner with the same id may already explain why the saved session is missing. */
  #reportSlowStorage(): void {
    const { store, saver, options } = this.#deps;
    const isExplained = store.getState().banners.some(({ id }) => id === storageWaitingBanner.id);
    if (!saver.isHere && !isExplained && options.journal.expects()) showBanner(store, storageWaitingBanner);
  }

  setBusy(isBusy: boolean): void {
    const { store } = this.#deps;
    if (store.getState().engine === (isBusy ? 'ready' : 'busy'))
      store.setState({ engine: isBusy ? 'busy' : 'ready' });
  }
}
