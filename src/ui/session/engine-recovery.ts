/** Restarts an engine that crashed or hung, and lets the user remove the action that caused it. */
import type { ActionStep, SessionStep } from '../../protocol/action.ts';
import {
  actionUndoneBanner,
  dismissBanner,
  engineBanner,
  type EngineFailure,
  type RecoveryStage,
  showBanner,
} from './banners.ts';
import type { Core } from './session-core.ts';
import { rankSuspects, withoutAction } from './suspects.ts';
import type { WorldLifecycle } from './world-lifecycle.ts';

interface Deps extends Core<'store' | 'engine' | 'trace' | 'playhead' | 'player' | 'positions' | 'saver'> {
  readonly world: WorldLifecycle;
}

/** Failures that follow each other without the engine getting past them. */
interface Incident {
  readonly reason: EngineFailure;
  readonly failures: number;
  /** How many of the session's steps the engine had begun. */
  readonly stepsBegun: number;
  /** The failure lies between these two times. */
  readonly reachedUs: number;
  readonly untilUs: number;
  readonly suspects: readonly ActionStep[];
  /** How many steps the engine had begun at the first of these failures. */
  readonly stepsAtFirst: number;
}

/** A replay without the first suspect. If it fails at the same step, the suspect is put back. */
interface Trial {
  readonly before: readonly SessionStep[];
  readonly after: readonly SessionStep[];
}

const RESTARTS_MAX = 2;
/** One run of the engine ends within this span, however far ahead the page asked. */
const RUN_MAX_IN_US = 300_000_000;

export class EngineRecovery {
  /** Reported by the engine, and reset when it is replaced. */
  stepsBegun = 0;
  readonly #deps: Deps;
  #incident: Incident | null = null;
  #trial: Trial | null = null;
  #stage: RecoveryStage = 'restarting';
  #hasReplacementFailed = false;

  constructor(deps: Deps) {
    this.#deps = deps;
    deps.store.subscribe(({ engine }, before) => {
      if (engine === before.engine) return;
      if (engine === 'starting' && this.#hasReplacementFailed) this.#replaceEngine();
      // Another session is being loaded.
      if (engine === 'starting') this.#incident = this.#trial = null;
      else if (engine === 'ready' && before.engine === 'restarting') this.#onRestarted();
    });
  }

  /** True while a failure keeps the session from running. */
  get isDown(): boolean {
    const { engine } = this.#deps.store.getState();
    return engine === 'broken' || engine === 'restarting';
  }

  /** Input cannot run without an engine, so the banner says again what to do about that. */
  remindIfStopped(): void {
    if (this.#deps.store.getState().engine === 'broken') this.#show(this.#stage);
  }

  onFrontier(frontierUs: number): void {
    const incident = this.#incident;
    // The suspects stay, because the banner still offers to undo the first.
    if (incident !== null && frontierUs > incident.untilUs)
      this.#incident = { ...incident, failures: 0, reachedUs: 0, untilUs: 0 };
  }

  /** Replaces the engine and replays the session. Gives up at the third failure in a row. */
  onFailure(reason: EngineFailure): void {
    const { store, saver, world } = this.#deps;
    // The idle replacement can fail too, if its code cannot be loaded. It is replaced when it is needed.
    this.#hasReplacementFailed = store.getState().engine === 'broken';
    if (this.#hasReplacementFailed) return;
    const { stepsBegun } = this;
    const [earlier, trial] = [this.#incident, this.#trial];
    const { reachedUs, untilUs } = this.#spanOfFailure();

    this.#trial = null;
    this.#stopEngine();
    if (earlier !== null && trial !== null && this.#putBack(earlier, trial, stepsBegun)) return;
    const failures = trial === null ? (earlier?.failures ?? 0) + 1 : RESTARTS_MAX + 1;
    const stepsAtFirst =
      earlier === null || failures === 1 || trial !== null ? stepsBegun : earlier.stepsAtFirst;
    const suspects = rankSuspects(saver.steps.slice(0, stepsBegun), reachedUs, stepsAtFirst);
    this.#incident = { reason, failures, stepsBegun, stepsAtFirst, reachedUs, untilUs, suspects };
    const givesUp = failures > RESTARTS_MAX;
    store.setState({ engine: givesUp ? 'broken' : 'restarting' });
    this.#show(givesUp ? 'stopped' : 'restarting');
    // The last try does without the snapshot, in case that is the cause.
    if (!givesUp) world.start(0, { skipsSnapshot: failures === RESTARTS_MAX });
  }

  /** How far the run had got, and how far it was asked to go, over all failures in a row. */
  #spanOfFailure(): { readonly reachedUs: number; readonly untilUs: number } {
    const { engine, trace, world } = this.#deps;
    const reachedUs = Math.max(this.#incident?.reachedUs ?? 0, world.isBooting ? 0 : trace.frontierUs);
    const askedUs = Math.min(engine.requestedUs, trace.frontierUs + RUN_MAX_IN_US);
    return { reachedUs, untilUs: Math.max(this.#incident?.untilUs ?? 0, askedUs, reachedUs) };
  }

  /** Tries once more after the page has given up. */
  restart(): void {
    const { store, world } = this.#deps;
    this.#replaceEngine();
    store.setState({ engine: 'restarting' });
    this.#show('restarting');
    world.start();
  }

  /** Restarts the engine without the action that the banner names, and computes past the failure. */
  async undoSuspect(): Promise<void> {
    const { store, saver, world } = this.#deps;
    const incident = this.#incident;
    const [suspect] = incident?.suspects ?? [];
    if (incident === null || suspect === undefined || this.#trial !== null) return;
    const before = saver.steps;
    const trial = { before, after: withoutAction(before, suspect) };
    this.#trial = trial;
    this.#stopEngine();
    store.setState({ engine: 'restarting' });
    this.#show('undoing');
    // The recorded fingerprint is that of the run with the action.
    if (world.resumeAt !== null) world.resumeAt = { ...world.resumeAt, made: undefined, literal: null };
    await saver.replaceSteps(trial.before, trial.after);
    if (this.#trial === trial) world.start(incident.untilUs);
  }

  /** Returns false if the engine got further than before: then the undo helped, and this is another failure. */
  #putBack(incident: Incident, { before, after }: Trial, stepsBegun: number): boolean {
    const { store, saver } = this.#deps;
    if (stepsBegun > incident.stepsBegun - (before.length - after.length)) return false;
    void saver.replaceSteps(after, before);
    this.#incident = { ...incident, suspects: incident.suspects.slice(1) };
    store.setState({ engine: 'broken' });
    this.#show('putBack');
    return true;
  }

  /** Ends the engine, and records where the next boot resumes. */
  #stopEngine(): void {
    const { store, playhead, positions, world } = this.#deps;
    this.#deps.player.reset();
    // During a boot the playhead has no position yet, so the original target stays.
    if (!world.isBooting) {
      positions.markPlayed(store.getState().branch, Math.floor(playhead.playedToUs));
      const plays = playhead.isLive && playhead.playing;
      world.resumeAt = { us: Math.floor(playhead.destinationUs), isRestart: true, plays };
    }
    world.isBooting = true;
    playhead.pause();
    this.#replaceEngine();
  }

  #replaceEngine(): void {
    this.#hasReplacementFailed = false;
    this.#deps.world.replaceEngine();
    this.stepsBegun = 0;
  }

  #onRestarted(): void {
    const [undone] = this.#incident?.suspects ?? [];
    if (this.#trial === null || undone === undefined) return this.#show('restarted');
    this.#incident = this.#trial = null;
    showBanner(this.#deps.store, actionUndoneBanner(undone));
  }

  #show(stage: RecoveryStage): void {
    if (this.#incident === null) return;
    this.#stage = stage;
    // Nothing was lost, so only the last failed try is worth a word.
    if (this.#incident.reason === 'startup' && stage !== 'stopped')
      return dismissBanner(this.#deps.store, 'engine');
    showBanner(this.#deps.store, engineBanner(stage, this.#incident.reason, this.#incident.suspects[0]));
  }
}
