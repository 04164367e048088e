/** The source of animation frames. Tests supply their own. */
export interface FrameSource {
  readonly nowInMs: () => number;
  /** Calls `tick` once, before the first paint after the delay. Returns a function that cancels it. */
  readonly request: (tick: (nowInMs: number) => void, delayInMs?: number) => () => void;
}

export const browserFrames: FrameSource = {
  nowInMs: () => performance.now(),
  request: (tick, delayInMs = 0) => {
    let frame = 0;
    const request = () => {
      frame = requestAnimationFrame(tick);
    };
    const timer = delayInMs > 0 ? setTimeout(request, delayInMs) : undefined;
    if (timer === undefined) request();
    return () => {
      clearTimeout(timer);
      cancelAnimationFrame(frame);
    };
  },
};
