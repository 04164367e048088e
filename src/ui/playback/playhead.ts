import { motionSecondsOf, type StoryStep, storyStepAt } from '../narration/story-step.ts';
import { bookmarksOf } from './bookmarks.ts';
import type { FrameSource } from './frames.ts';
import { CLUSTER_VIEW, LiveClock, type LiveView } from './live-clock.ts';
import { MotionClock } from './motion-clock.ts';
import type { PaceMap } from './pace.ts';
import { advanceAtReadingPace } from './reading-pace.ts';
import { countUpTo } from '../trace/sorted-index.ts';
import { ShownTraces } from './shown-traces.ts';
import { requestPoints, type StepSize, stepFrom } from './steps.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

// The playhead is the page's own place in virtual time. The engine computes ahead of it; everything on the screen is drawn for the
// playhead's instant. In Live it runs in real time, and in a story at the reading pace of the steps. When a lesson has nothing
// left to tell, it becomes ambient: it drifts through the heartbeats that go on all the time, so that the picture is alive, until there is news.

export interface PlayheadOptions {
  readonly trace: TraceWindow;
  /** The branch that is shown beside it, if any. */
  readonly beside?: TraceWindow;
  readonly frames: FrameSource;
  /** Asks the engine to compute up to an instant; called again only after `ran()`. Returns the command's id. */
  readonly run: (untilUs: number, eventsMax: number) => number;
  /** The chosen moments of the current telling, by time. */
  readonly storySteps?: () => readonly StoryStep[];
  /** How long a beat stays at the normal pace, so that it can be read. */
  readonly secondsOf?: (storyStep: StoryStep) => number;
  /** If false, a step goes straight to the end of its motion. */
  readonly playsMotions?: () => boolean;
  /** Decides how many frames Live needs. */
  readonly liveView?: () => LiveView;
  /** The telling's own answer to "does more come behind the last beat?"; null = the free story's rule. */
  readonly onward?: () => boolean | null;
  /** Whether what is told next comes by itself, however long the cluster takes. */
  readonly awaits?: () => boolean;
  /** Instants that the reader has marked on the current branch. */
  readonly ownMarks?: () => readonly number[];
  /** Where playing from one instant to another has to stand still, if anywhere. */
  readonly stopBetween?: (fromUs: number, toUs: number) => number | null;
  /** Whether messages behind or before an instant are only now being fetched; `fetched` tells that they have come. */
  readonly fetches?: (us: number, direction: 1 | -1) => boolean;
  /** A search went through all the time it may and found nothing to show. */
  readonly nothingFound?: (searchedInUs: number) => void;
  /** Asks the engine to move the trace's window to an instant. `opened` reports that it has. */
  readonly openAt?: (us: number) => void;
  /** The playhead cannot be moved to an earlier instant. */
  readonly earliestUs?: () => number;
}

const HOPS_AHEAD = 60;
const CHUNK_MIN_IN_US = 250_000;
const CHUNK_MAX_IN_US = 20_000_000;
const LIVE_CHUNK_IN_US = 2_000_000;
const LIVE_LEAD_IN_US = 1_000_000;
const EVENTS_MAX = 4_000;
/** So much quiet ahead means that nothing is left to tell; with a fault on, its consequences may take minutes. */
const IDLE_AFTER_IN_US = 15_000_000;
const IDLE_AFTER_FAULT_IN_US = 120_000_000;
/** Longer than any wait that ends by itself. */
export const STORY_SEARCH_MAX_IN_US = 660_000_000;
/** How far a step looks ahead for something to show. */
const SEARCH_MAX_IN_US: Readonly<Record<StepSize, number>> = {
  hop: 60_000_000,
  request: 60_000_000,
  storyStep: STORY_SEARCH_MAX_IN_US,
};
const NO_STORY_STEPS: readonly StoryStep[] = [];

export class Playhead {
  us = 0;
  playing = false;
  /** Plays the background because nothing else is left. */
  ambient = false;
  /** Latest instant that was ever shown on this branch. */
  playedToUs = 0;
  /** Time runs evenly, instead of from step to step. The player sets it. */
  isLive = false;
  /** Live and stories each keep their own. */
  readonly speeds = { live: 1, story: 1 };
  /** In a chapter, only the player moves `playedToUs`. */
  isReplaying = false;

  readonly #options: PlayheadOptions;
  readonly #shown: ShownTraces;
  readonly #live = new LiveClock();
  readonly #motion: MotionClock;
  #running = false;
  /** How long Next takes for a step without a duration of its own. Each view that can draw a motion adds one. */
  readonly #motionsInSeconds: number[] = [];
  /** Actions that have their time but are still being saved. */
  #holds = 0;
  #heldAtMs = 0;
  #runId = 0;
  /** Between an action and its answer the known future is void: nothing may be played from it. */
  #frozen = false;
  /** Set while the engine moves the trace's window. */
  #destinationUs: number | null = null;
  #askedAtUs = 0;
  #actedAtUs = -1;
  #chunkInUs = CHUNK_MIN_IN_US;
  #searching: StepSize | null = null;
  /** A step that waits for the messages around the playhead. */
  #waitingStep: 1 | -1 | null = null;
  #stopFrame: (() => void) | null = null;
  #lastMs = 0;
  #lastStep: { readonly fromUs: number; readonly toUs: number; readonly key: string } | null = null;
  readonly #listeners = new Set<() => void>();

  constructor(options: PlayheadOptions) {
    this.#options = options;
    this.#motion = new MotionClock(options.frames);
    this.#shown = new ShownTraces(options.trace, options.beside);
    options.trace.subscribe(() => this.#traceChanged());
    options.beside?.subscribe(() => this.#traceChanged());
  }

  /** Called after every move of the playhead and every change of its state. */
  subscribe(listen: () => void): () => void {
    this.#listeners.add(listen);
    return () => this.#listeners.delete(listen);
  }

  get speed(): number {
    return this.speeds[this.isLive ? 'live' : 'story'];
  }

  /** Whether an action at the playhead would start a new branch. */
  get isInPast(): boolean {
    return Math.floor(this.destinationUs) < Math.floor(this.playedToUs);
  }

  /** True while a step forward plays its motion. */
  get isInMotion(): boolean {
    return this.#motion.isRunning;
  }

  /** Makes Next play every story step as a motion. Returns a function that undoes it. */
  playMotions(seconds: number): () => void {
    this.#motionsInSeconds.push(seconds);
    return () => void this.#motionsInSeconds.splice(this.#motionsInSeconds.indexOf(seconds), 1);
  }

  /** Goes to the end of the motion that is playing, if there is one. */
  finishMotion(): void {
    if (this.isInMotion) this.#stepByMotion(1, true);
  }

  play(): void {
    if (this.playing) return;
    this.#motion.stop();
    this.#skipHold();
    this.playing = true;
    this.#waitingStep = null;
    this.#lastMs = this.#options.frames.nowInMs();
    this.#schedule();
    this.#changed();
  }

  pause(): void {
    this.playing = false;
    this.#motion.stop();
    this.#searching = null;
    this.#live.reset();
    this.#stopFrame?.();
    this.#stopFrame = null;
    this.us = Math.floor(this.us);
    this.#changed();
  }

  /** The play button and the space bar. */
  toggle(): void {
    if (this.playing) this.pause();
    else this.play();
  }

  /** Where the playhead is, or will be once the engine has recomputed that part of the trace. */
  get destinationUs(): number {
    return this.#destinationUs ?? this.us;
  }

  /**
   * Goes to an instant, at most the latest one that was computed or shown. For one outside the trace's window,
   * the playhead stays where it is until the engine has recomputed it.
   */
  seek(us: number): void {
    this.#motion.stop();
    const { trace, openAt, earliestUs } = this.#options;
    const lastUs = Math.max(trace.frontierUs, openAt === undefined ? 0 : Math.floor(this.playedToUs));
    const toUs = Math.max(earliestUs?.() ?? 0, Math.min(Math.floor(us), lastUs));
    const isOpening = this.#destinationUs !== null;
    if (openAt !== undefined && (isOpening || toUs < trace.startUs || toUs > trace.frontierUs)) {
      this.#destinationUs = toUs;
      if (!isOpening) openAt(toUs);
      return;
    }
    this.#move(toUs);
    this.#restartClock();
    this.#wantMore();
    this.#changed();
  }

  /** The trace's window has moved to `us`. If the user has dragged on in the meantime, it moves again. */
  opened(us: number): void {
    const destinationUs = this.#destinationUs ?? us;
    this.#destinationUs = null;
    this.#lastStep = null;
    this.#chunkInUs = CHUNK_MIN_IN_US;
    this.#move(us);
    this.seek(destinationUs);
    this.#changed();
  }

  /** Pauses and goes one step; at the end of what is known it asks the engine for more and goes on when that has come. */
  step(direction: 1 | -1, size: StepSize): void {
    const moving = this.isInMotion ? storyStepAt(this.#storySteps, this.us) : undefined;
    this.pause();
    if (
      size === 'storyStep' &&
      (this.#leaveMotion(moving, direction) || this.#stepByMotion(direction, moving !== undefined))
    )
      return;
    const key = `${-direction}${size}`;
    const back = this.#lastStep;
    if (back !== null && back.toUs === this.us && back.key === key) {
      this.#lastStep = null;
      this.seek(back.fromUs);
      return;
    }
    this.#waitingStep = null;
    if (size === 'hop' && this.#options.fetches?.(this.us, direction) === true) {
      this.#waitingStep = direction;
      return;
    }
    const fromUs = this.us;
    // A sentence is told from the start of its message, and a step stands in the middle: who has read it by then wants the next one.
    if (size === 'storyStep' && direction === 1)
      this.#move(Math.max(fromUs, storyStepAt(this.#storySteps, fromUs)?.standUs ?? 0));
    const next = stepFrom(this.#stepPoints(size), this.us, direction);
    if (next === undefined) return this.#stepBeyondTrace(direction, size);
    this.#lastStep = { fromUs, toUs: next, key: `${direction}${size}` };
    this.ambient = false;
    this.seek(next);
  }

  /** The caption of a held motion has been read while paused, so playing begins with the next motion. */
  #skipHold(): void {
    const next = this.#storySteps.findIndex(({ atUs }) => atUs > this.us);
    const [held, coming] = [this.#storySteps[next - 1], this.#storySteps[next]];
    if (this.isLive || held === undefined || motionSecondsOf(held) === undefined || coming === undefined)
      return;
    // Except in a replay, the first step has nothing to play.
    if (this.us >= held.standUs || (next === 1 && !this.isReplaying)) this.#move(coming.atUs);
  }

  /** Pausing rounds the time down, which can be before the start of a motion that takes no virtual time. */
  #leaveMotion(moving: StoryStep | undefined, direction: 1 | -1): boolean {
    if (moving === undefined || this.us >= moving.atUs) return false;
    this.seek(direction === 1 ? moving.standUs : this.us);
    return true;
  }

  /** A lesson acts just after the previous hold, which is already inside the step that the action leads to. */
  #hasBegun({ atUs, kind }: StoryStep, wasMoving: boolean): boolean {
    const isAtAction = kind === 'lesson' && !wasMoving && this.us === this.#actedAtUs;
    return this.us >= atUs && !isAtAction;
  }

  /** Finishes an unfinished motion or plays the next one. Returns false if there is neither. */
  #stepByMotion(direction: 1 | -1, wasMoving = false): boolean {
    if (direction === -1) return false;
    // After an action, the playhead rests at the start of its step. Going on by a microsecond would show nothing.
    const restUs = wasMoving ? this.us : this.us + 1;
    const step = this.#storySteps.find(({ atUs, standUs }) => atUs > this.us || standUs > restUs);
    if (step === undefined || this.#motionSecondsOf(step) === undefined) return false;
    this.#moveThrough(step, this.#hasBegun(step, wasMoving));
    return true;
  }

  /** Pauses, and plays a step's motion or goes straight to where it holds. */
  playStep(step: StoryStep, { isFinished = false } = {}): void {
    this.pause();
    this.#moveThrough(step, isFinished);
  }

  #motionSecondsOf(step: StoryStep): number | undefined {
    return motionSecondsOf(step) ?? this.#motionsInSeconds.at(-1);
  }

  #moveThrough(step: StoryStep, isFinished: boolean): void {
    const seconds = this.#motionSecondsOf(step);
    this.#lastStep = null;
    this.ambient = false;
    const fromUs = this.us;
    if (isFinished || seconds === undefined || this.#options.playsMotions?.() === false)
      this.seek(step.standUs);
    else
      this.#motion.start(step, seconds, (us) => {
        this.#move(Math.max(fromUs, us));
        this.#wantMore();
        this.#changed();
      });
  }

  #stepBeyondTrace(direction: 1 | -1, size: StepSize): void {
    const { startUs } = this.#options.trace;
    if (direction === 1 && (size !== 'storyStep' || this.#goesOn())) this.#searchAhead(size);
    else if (direction === -1 && startUs > 0) this.seek(startUs - 1);
    else this.#changed();
  }

  /** Something was done, and the trace does not know of it yet. */
  get awaitsAnswer(): boolean {
    return this.#frozen;
  }

  /** True from an action until the engine has applied it. */
  get isActing(): boolean {
    return this.#holds > 0 || this.#frozen;
  }

  /** Keeps the playhead at an action's time until the action is sent. Returns a function that releases it. */
  hold(): () => void {
    this.#motion.stop();
    this.#holds += 1;
    this.#heldAtMs = this.#options.frames.nowInMs();
    return () => {
      this.#holds -= 1;
    };
  }

  /** The messages that a step was waiting for are there. */
  fetched(): void {
    if (this.#waitingStep !== null) this.step(this.#waitingStep, 'hop');
  }

  #stepPoints(size: StepSize): readonly number[] {
    if (size === 'hop') return this.#shown.stepPoints();
    if (size === 'request') return requestPoints(this.#options.trace);
    return this.#storySteps.map((storyStep) => storyStep.standUs);
  }

  get #awaits(): boolean {
    return this.#options.awaits?.() ?? false;
  }

  get #storySteps(): readonly StoryStep[] {
    return this.#options.storySteps?.() ?? NO_STORY_STEPS;
  }

  /** Whether more will be told behind the last beat: a demo knows by itself; else what was asked for has either come true or not yet. */
  #goesOn(): boolean {
    const told = this.#options.onward?.() ?? null;
    const ending = storyStepAt(this.#storySteps, this.us)?.ending;
    return told ?? (ending !== 'done' && ending !== 'refused');
  }

  toBookmark(direction: 1 | -1): void {
    const found = stepFrom(this.#marks(), this.us, direction);
    if (found !== undefined) this.seek(found);
  }

  #marks(): readonly number[] {
    const own = this.#options.ownMarks?.() ?? [];
    return [...bookmarksOf(this.#options.trace).map((mark) => mark.atUs), ...own].sort((a, b) => a - b);
  }

  /** Another telling: what was stepped by the old one is no way back in the new. */
  told(): void {
    this.#motion.stop();
    this.#lastStep = null;
    this.#changed();
  }

  home(): void {
    this.seek(0);
  }

  setLive(isLive: boolean): void {
    if (isLive === this.isLive) return;
    this.isLive = isLive;
    this.ambient = false;
    this.#changed();
  }

  setSpeed(speed: number): void {
    this.speeds[this.isLive ? 'live' : 'story'] = speed;
    this.#changed();
  }

  /** The pace map of the foreground: for the timeline and its ⏩ marks. */
  get paceMap(): PaceMap {
    return this.#shown.pace;
  }

  /** True while "next" looks for something to show in a future that is still computed. */
  get isSearching(): boolean {
    return this.#searching !== null;
  }

  /** The engine answered a `run`. */
  ran(id = this.#runId): void {
    // The end of an earlier run, which someone else asked for, must not end the search.
    if (this.#searching !== null && id < this.#runId) return;
    this.#running = false;
    const grew = this.#options.trace.frontierUs > this.#askedAtUs;
    if (grew && this.#searching === null) this.#wantMore();
    if (this.#searching === null) return;
    if (grew || this.#frozen) this.#goOnSearching(this.#searching);
    else this.#endSearch();
  }

  /** Another branch, or a new world: stands still at `us`. */
  place(us: number, playedToUs: number): void {
    this.#motion.stop();
    this.us = us;
    this.playedToUs = playedToUs;
    this.#destinationUs = null;
    this.#waitingStep = null;
    this.#lastStep = null;
    this.ambient = false;
    this.#running = false;
    this.#frozen = false;
    this.#chunkInUs = CHUNK_MIN_IN_US;
    this.#changed();
  }

  /** An action at the playhead opened the future again. */
  acted(): void {
    // The action has a whole microsecond. A playhead beyond it would be placed again, as after an undo.
    if (this.isLive) this.us = Math.floor(this.us);
    this.#running = false;
    this.ambient = false;
    this.#searching = null;
    this.#waitingStep = null;
    this.#lastStep = null;
    this.#chunkInUs = CHUNK_MIN_IN_US;
    this.playedToUs = this.destinationUs;
    this.#actedAtUs = this.destinationUs;
    this.#frozen = true;
  }

  /** The engine answered the action: time may go on. */
  answered(): void {
    const wasFrozen = this.#frozen;
    this.#frozen = false;
    this.#restartClock();
    // The time since Enter counts toward the command's duration, or the user would wait for both.
    if (wasFrozen && this.#isRunningLive)
      this.#live.backlogInUs = Math.min(CHUNK_MIN_IN_US, (this.#lastMs - this.#heldAtMs) * 1_000);
    this.#wantMore();
  }

  /** Asks for an action's first effects right behind the action, which saves a round trip to the worker. */
  runAfterAction(): void {
    this.#running = true;
    this.#askedAtUs = this.destinationUs;
    const eventsMax = this.#isRunningLive ? this.#live.firstBatchSize() : EVENTS_MAX;
    this.#options.run(this.destinationUs + CHUNK_MIN_IN_US, eventsMax);
  }

  /** The trace has grown. If Live is behind real time, it advances without waiting for the next frame. */
  catchUp(): void {
    if (this.#isRunningLive && this.#live.backlogInUs > 0) this.advance(0);
  }

  get #isRunningLive(): boolean {
    return this.playing && this.isLive;
  }

  /** Live counts real time from here, and does not sit out the delay of an idle frame. */
  #restartClock(): void {
    if (!this.#isRunningLive) return;
    this.#live.reset();
    this.#lastMs = this.#options.frames.nowInMs();
    this.#stopFrame?.();
    this.#stopFrame = null;
    this.#schedule();
  }

  #schedule(): void {
    if (this.#stopFrame !== null) return;
    const { trace, liveView } = this.#options;
    const delayInMs = this.isLive
      ? this.#live.frameDelayInMs(trace, this.us, this.speed, liveView?.() ?? CLUSTER_VIEW)
      : 0;
    this.#stopFrame = this.#options.frames.request((nowInMs) => {
      this.#stopFrame = null;
      if (!this.playing) return;
      const seconds = Math.max(0, (nowInMs - this.#lastMs) / 1000);
      this.#lastMs = nowInMs;
      // Slow motion must not jump over a message after a slow frame; Live must keep up with real time.
      this.advance(this.isLive ? seconds : Math.min(0.1, seconds));
      this.#schedule();
    }, delayInMs);
  }

  /** Plays for so many human seconds. Public for tests and films. */
  advance(seconds: number): void {
    if (this.isActing || this.#destinationUs !== null) return;
    this.#shown.layNew();
    this.#wantMore();
    this.#chooseAmbient();
    const target = this.#targetAfter(seconds);
    if (target <= this.us) return;
    const stopUs = this.#options.stopBetween?.(this.us, target) ?? null;
    this.#move(stopUs ?? target);
    if (stopUs === null) this.#changed();
    else this.pause();
  }

  #targetAfter(seconds: number): number {
    const { frontierUs } = this.#options.trace;
    if (this.isLive) return this.#live.advance(this.us, seconds * 1_000_000, this.speed, frontierUs);
    // A lesson's step keeps its reading time and the length of its motion, even if the cluster is idle.
    const lastStep = this.#storySteps.at(-1);
    const isBeforeLessonStep = lastStep?.kind === 'lesson' && lastStep.standUs > this.us;
    if (this.ambient && !isBeforeLessonStep)
      return this.#targetBy(this.#shown.ambientPaceAt(this.us), this.us, seconds * this.speed, frontierUs);
    // Quiet time is entered only when it is known what ends it: otherwise the playhead would run away with the frontier.
    // A replay knows where it ends, which may be just after the last event.
    const limitUs = this.isReplaying ? frontierUs : Math.min(frontierUs, this.#shown.foregroundEndUs);
    const read = advanceAtReadingPace(
      {
        storySteps: this.#storySteps,
        secondsOf: (storyStep) => this.#options.secondsOf?.(storyStep) ?? 0,
        pace: this.#shown.pace,
        knownUs: frontierUs,
        quiet: frontierUs - this.us >= this.#idleAfterInUs(),
      },
      this.us,
      seconds * this.speed,
    );
    if (read.rest === 0 || this.ambient) return read.us;
    return this.#targetBy(this.#shown.pace, read.us, read.rest, limitUs);
  }

  #targetBy(pace: PaceMap, fromUs: number, seconds: number, limitUs: number): number {
    return Math.min(limitUs, Math.max(fromUs, pace.toUs(pace.toSeconds(fromUs) + seconds)));
  }

  #chooseAmbient(): void {
    if (this.isReplaying || this.isLive) {
      this.ambient = false;
      return;
    }
    const next = this.#shown.nextForeground(this.us);
    const quietInUs = this.#options.trace.frontierUs - this.us;
    const nothing = next === undefined && this.#shown.foregroundEndUs <= this.us;
    const idle = nothing && quietInUs >= this.#idleAfterInUs();
    if (idle !== this.ambient && (idle || next !== undefined)) {
      this.ambient = idle;
    }
  }

  #idleAfterInUs(): number {
    if (this.#awaits) return SEARCH_MAX_IN_US.storyStep;
    return this.#shown.hasFaults(this.us) ? IDLE_AFTER_FAULT_IN_US : IDLE_AFTER_IN_US;
  }

  /** Keeps the engine ahead of the playhead by enough hops, or by enough quiet. */
  #wantMore(): void {
    if (this.#running || this.#frozen || this.#destinationUs !== null) return;
    const trace = this.#options.trace;
    const aheadInUs = trace.frontierUs - this.us;
    const hops = foregroundHopsAfter(trace, this.us, HOPS_AHEAD);
    const needInUs = this.isLive
      ? Math.max(2_000_000, this.speed * 2_000_000) + this.#live.backlogInUs
      : this.#idleAfterInUs();
    const enough =
      this.#searching === null
        ? this.#hasEnoughHops(hops, aheadInUs) || aheadInUs >= needInUs + CHUNK_MIN_IN_US
        : aheadInUs >= SEARCH_MAX_IN_US[this.#searching];
    if (enough) return;
    // What is told next may be minutes away, whatever messages lie between.
    const isNear = hops > 0 && !this.#awaits && this.#searching !== 'storyStep';
    this.#chunkInUs = isNear ? CHUNK_MIN_IN_US : Math.min(CHUNK_MAX_IN_US, this.#chunkInUs * 2);
    this.#running = true;
    this.#askedAtUs = trace.frontierUs;
    const missingInUs = this.#searching === null ? needInUs + CHUNK_MIN_IN_US - aheadInUs : this.#chunkInUs;
    // Every run renders the page again, so an idle Live cluster is computed in longer ones.
    const wantedInUs = this.isLive ? Math.max(LIVE_CHUNK_IN_US, missingInUs) : missingInUs;
    const spanInUs = Math.max(CHUNK_MIN_IN_US, Math.min(this.#chunkInUs, Math.ceil(wantedInUs)));
    const eventsMax = this.#isRunningLive ? this.#live.nextBatchSize(aheadInUs, this.speed) : EVENTS_MAX;
    this.#runId = this.#options.run(trace.frontierUs + spanInUs, eventsMax);
  }

  /** Live plays any number of hops in a frame, so it needs a lead in time too. */
  #hasEnoughHops(hops: number, aheadInUs: number): boolean {
    if (this.#isRunningLive && aheadInUs < LIVE_LEAD_IN_US) return false;
    return hops >= HOPS_AHEAD && this.#knowsNextStoryStep();
  }

  /** While a beat is told, the next one must be known: it says how long this one may last. */
  #knowsNextStoryStep(): boolean {
    const last = this.#storySteps.at(-1);
    return last === undefined || last.atUs > this.us || last.ending !== undefined;
  }

  #searchAhead(size: StepSize): void {
    this.#searching = size;
    this.#wantMore();
    if (!this.#running && !this.#frozen) this.#endSearch();
    this.#changed();
  }

  #goOnSearching(size: StepSize): void {
    const after = stepFrom(this.#stepPoints(size), this.us, 1);
    if (after !== undefined) {
      this.#searching = null;
      if (size === 'storyStep' && this.#stepByMotion(1)) return;
      this.ambient = false;
      this.#lastStep = { fromUs: this.us, toUs: after, key: `1${size}` };
      this.seek(after);
      return;
    }
    this.#wantMore();
    // Between an act and its answer nothing is known of the future: the answer starts the engine again.
    if (this.#running || this.#frozen) return;
    this.#endSearch();
    this.#changed();
  }

  #endSearch(): void {
    this.#searching = null;
    this.#options.nothingFound?.(this.#options.trace.frontierUs - this.us);
  }

  #move(us: number): void {
    this.us = us;
    if (us > this.playedToUs && !this.isReplaying) this.playedToUs = us;
  }

  #traceChanged(): void {
    this.#shown.layNew();
    this.#changed();
  }

  #changed(): void {
    for (const listen of this.#listeners) listen();
  }
}

function foregroundHopsAfter(trace: TraceWindow, us: number, max: number): number {
  let count = 0;
  for (
    let i = countUpTo(trace.foreground, us, (event) => event.atUs);
    i < trace.foreground.length && count < max;
    i += 1
  ) {
    if (trace.foreground[i]?.kind === 'hop') count += 1;
  }
  return count;
}
