/** The share of its speed that a flick keeps after a millisecond, as on iOS. */
const DECAY = 0.998;
const SLOWEST_IN_PX_PER_MS = 0.1;
/** A finger that has rested this long lifts without a flick. */
const REST_IN_MS = 80;

/** Scrolls by dragging and flicking, which xterm 6.0 does not. Returns the way to stop listening. */
export function listenForTouchScroll(
  host: HTMLElement,
  scrollBy: (distanceInPx: number) => void,
): () => void {
  let last: PointerEvent | undefined;
  let speedInPxPerMs = 0;
  let frame = 0;
  const glide = (sinceMs: number): void => {
    if (Math.abs(speedInPxPerMs) < SLOWEST_IN_PX_PER_MS) return;
    frame = requestAnimationFrame((nowMs) => {
      const passedInMs = Math.max(0, nowMs - sinceMs);
      speedInPxPerMs *= DECAY ** passedInMs;
      scrollBy(speedInPxPerMs * passedInMs);
      glide(nowMs);
    });
  };
  const down = (event: PointerEvent): void => {
    cancelAnimationFrame(frame);
    speedInPxPerMs = 0;
    const isOnScrollbar = event.target instanceof Element && event.target.closest('.scrollbar') !== null;
    last = event.pointerType === 'touch' && event.isPrimary && !isOnScrollbar ? event : undefined;
  };
  const move = (event: PointerEvent): void => {
    if (last?.pointerId !== event.pointerId) return;
    const distanceInPx = last.screenY - event.screenY;
    speedInPxPerMs = distanceInPx / Math.max(8, event.timeStamp - last.timeStamp);
    last = event;
    scrollBy(distanceInPx);
  };
  const up = ({ timeStamp }: PointerEvent): void => {
    if (last && timeStamp - last.timeStamp < REST_IN_MS) glide(performance.now());
    last = undefined;
  };
  const stop = new AbortController();
  host.addEventListener('pointerdown', down, { signal: stop.signal });
  host.addEventListener('pointermove', move, { signal: stop.signal });
  host.addEventListener('pointerup', up, { signal: stop.signal });
  return () => {
    cancelAnimationFrame(frame);
    stop.abort();
  };
}
