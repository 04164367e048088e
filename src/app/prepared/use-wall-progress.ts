import { useEffect, useState } from 'react';

const FRAME_IN_MS = 1000 / 60;

/** Goes from 0 to 1 in real time, for a recorded motion. It waits at 0 while `seconds` is undefined. */
export function useWallProgress(seconds: number | undefined, onEnd: () => void): number {
  // The render that starts the motion is its first frame. Frames are scarce while the page loads.
  const [elapsedInMs, setElapsedInMs] = useState(FRAME_IN_MS);
  useEffect(() => {
    if (seconds === undefined) return undefined;
    const startMs = performance.now();
    let request = requestAnimationFrame(function tick(nowMs) {
      const latestInMs = FRAME_IN_MS + Math.max(0, nowMs - startMs);
      setElapsedInMs(latestInMs);
      if (latestInMs < seconds * 1000) request = requestAnimationFrame(tick);
      else onEnd();
    });
    return () => cancelAnimationFrame(request);
  }, [seconds, onEnd]);
  return seconds === undefined ? 0 : Math.min(1, elapsedInMs / (seconds * 1000));
}
