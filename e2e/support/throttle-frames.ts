/** Limits the page's frame rate in end-to-end tests. */

/**
 * Runs in the page before its own code, and gives it at most one frame in 70 ms, as a slow laptop would. Without a GPU sixty frames a second take a whole core,
 * also while a journey only waits for something else. The playhead keeps its pace down to ten.
 */
export function throttleFrames(): void {
  const GAP_IN_MS = 70;
  const nextFrame = requestAnimationFrame.bind(window);
  const waiting = new Map<number, FrameRequestCallback>();
  let count = 0;
  let isAsked = false;
  let lastMs = 0;
  const draw = (nowInMs: number): void => {
    isAsked = false;
    lastMs = performance.now();
    const last = count;
    for (const [id, callback] of waiting) {
      if (id > last) break;
      waiting.delete(id);
      try {
        callback(nowInMs);
      } catch (error) {
        reportError(error);
      }
    }
  };
  window.requestAnimationFrame = (callback) => {
    count += 1;
    waiting.set(count, callback);
    if (!isAsked) setTimeout(() => nextFrame(draw), lastMs + GAP_IN_MS - performance.now());
    isAsked = true;
    return count;
  };
  window.cancelAnimationFrame = (id) => void waiting.delete(id);
}
