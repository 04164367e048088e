/** Timing in Live: how far a frame advances, and how soon the next frame is needed. */
import { countUpTo } from '../trace/sorted-index.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

/** How long a wire glows after it has carried a message. */
export const GLOW_IN_US = 900_000;
/** How long after an event the scene may still be showing it. */
export const LIVE_MOTION_IN_US = 4_000_000;
/** An idle cluster needs frames only for its clock, which shows seconds. Heartbeats and counters need more. */
const IDLE_FRAME_IN_MS = { clock: 500, background: 100 } as const;
/** A longer gap between two frames means that the tab was hidden. */
const FRAME_GAP_MAX_IN_US = 1_000_000;
/** Lets a rollout finish in a hidden tab, without computing hours for a tab that was forgotten. */
const CATCH_UP_MAX_IN_US = 60_000_000;
/** Queue entries per run. The page takes in the smallest batch within a frame. */
const BATCH_SIZE = { min: 250, max: 4_000 } as const;
/** With less real time than this computed ahead, throughput matters more than even frames. */
const LEAD_MIN_IN_US = 250_000;

export interface LiveView {
  /** Whether it has something that changes all the time, such as heartbeats. */
  readonly showsBackground: boolean;
  /** Whether events move in it, or make it glow. */
  readonly animatesEvents: boolean;
}

export const CLUSTER_VIEW: LiveView = { showsBackground: false, animatesEvents: true };

export class LiveClock {
  /** Real time that has not been played yet: it passed in a hidden tab, or while an action was applied. */
  backlogInUs = 0;
  #batchSize: number = BATCH_SIZE.min;

  /** The size of the first run after an action. It is small, so that the output does not wait for later effects. */
  firstBatchSize(): number {
    this.#batchSize = BATCH_SIZE.min;
    return this.#batchSize;
  }

  /** The size of the next run. It grows for as long as the engine is barely ahead of the playhead. */
  nextBatchSize(aheadInUs: number, speed: number): number {
    const isBehind = aheadInUs - this.backlogInUs < LEAD_MIN_IN_US * speed;
    this.#batchSize = isBehind ? Math.min(BATCH_SIZE.max, this.#batchSize * 2) : BATCH_SIZE.min;
    return this.#batchSize;
  }

  /** The user has acted, paused or moved the playhead. */
  reset(): void {
    this.backlogInUs = 0;
  }

  /** Where the playhead is after `elapsedInUs` of real time. It never passes the frontier. */
  advance(us: number, elapsedInUs: number, speed: number, frontierUs: number): number {
    const wasHidden = elapsedInUs > FRAME_GAP_MAX_IN_US;
    if (wasHidden) this.backlogInUs = Math.min(CATCH_UP_MAX_IN_US, this.backlogInUs + elapsedInUs * speed);
    const dueUs = Math.min(frontierUs, wasHidden ? us : us + elapsedInUs * speed);
    const caughtUpInUs = Math.min(this.backlogInUs, frontierUs - dueUs);
    this.backlogInUs -= caughtUpInUs;
    return dueUs + caughtUpInUs;
  }

  /** 0 while something moves or glows, or is about to. */
  frameDelayInMs(
    { foreground, frontierUs }: Pick<TraceWindow, 'foreground' | 'frontierUs'>,
    us: number,
    speed: number,
    { showsBackground, animatesEvents }: LiveView,
  ): number {
    const periodInUs = IDLE_FRAME_IN_MS[showsBackground ? 'background' : 'clock'] * 1_000 * speed;
    // Frames fall on multiples of the period, so that the clock ticks evenly.
    const untilUs = us - (us % periodInUs) + periodInUs;
    if (this.backlogInUs > 0 || frontierUs < untilUs) return 0;
    const latest = foreground[countUpTo(foreground, untilUs, (event) => event.atUs) - 1];
    const isRecent =
      latest !== undefined && latest.atUs > us - Math.max(GLOW_IN_US * speed, LIVE_MOTION_IN_US);
    return animatesEvents && isRecent ? 0 : Math.ceil((untilUs - us) / speed / 1_000);
  }
}
