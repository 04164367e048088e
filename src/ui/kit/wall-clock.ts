/** Real time, for a presenter's timers. */
import { useEffect, useState } from 'react';

/** The current time, updated every second. */
export function useNowInMs(): number {
  const [nowMs, setNowMs] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNowMs(Date.now()), 1_000);
    return () => clearInterval(timer);
  }, []);
  return nowMs;
}

/** Minutes and seconds, such as `74:05`. */
export function formatElapsed(elapsedInMs: number): string {
  const seconds = Math.max(0, Math.floor(elapsedInMs / 1_000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
