import { useEffect, useState } from 'react';

const FRAME_IN_MS = 1000 / 60;

/** Goes from 0 to 1 in real time, for a recorded motion. It waits at 0 while `seconds` is undefined. */
export function useWallProgress(seconds: number | undefined, onEnd: () => void): number {
  const [progress, setProgress] = useState(0);
  useEffect(() => {
    if (seconds === undefined) return undefined;
    let startMs: number | undefined;
    let request = requestAnimationFrame(function tick(nowMs) {
      // The first frame already moves.
      startMs ??= nowMs - FRAME_IN_MS;
      const share = seconds === 0 ? 1 : (nowMs - startMs) / (seconds * 1000);
      setProgress(Math.min(1, share));
      if (share < 1) request = requestAnimationFrame(tick);
      else onEnd();
    });
    return () => cancelAnimationFrame(request);
  }, [seconds, onEnd]);
  return progress;
}
