/** Plays the motion of one story step: virtual time runs from its start to where it holds. */
import { instantAtProgress, type StoryStep } from '../narration/story-step.ts';
import type { FrameSource } from './frames.ts';

/** After a slow frame, the motion takes longer instead of skipping ahead. */
const FRAME_MAX_IN_SECONDS = 0.1;

export class MotionClock {
  readonly #frames: FrameSource;
  #cancelFrame: (() => void) | null = null;

  constructor(frames: FrameSource) {
    this.#frames = frames;
  }

  get isRunning(): boolean {
    return this.#cancelFrame !== null;
  }

  /** Calls `moveTo` in every frame. In the last call, `isRunning` is already false. */
  start(step: StoryStep, seconds: number, moveTo: (us: number) => void): void {
    this.stop();
    let lastMs = this.#frames.nowInMs();
    let share = 0;
    const tick = (nowInMs: number) => {
      share += Math.min(FRAME_MAX_IN_SECONDS, Math.max(0, nowInMs - lastMs) / 1000) / seconds;
      lastMs = nowInMs;
      this.#cancelFrame = share < 1 ? this.#frames.request(tick) : null;
      moveTo(instantAtProgress(step, share));
    };
    this.#cancelFrame = this.#frames.request(tick);
    moveTo(step.atUs);
  }

  stop(): void {
    this.#cancelFrame?.();
    this.#cancelFrame = null;
  }
}
