/** Decides when storage counts as stalled: after four seconds without a response. */
const TICK_IN_MS = 500;
const TICKS = 8;

/** Counts ticks, because a busy page hears no response however long it takes. Returns a function that cancels. */
export function startStallTimer(onStall: () => void): () => void {
  let ticks = 0;
  const timer = setInterval(() => {
    ticks += 1;
    if (ticks < TICKS) return;
    clearInterval(timer);
    onStall();
  }, TICK_IN_MS);
  return () => clearInterval(timer);
}
