const LONG_IN_MS = 550;
const SLIP_IN_PX = 10;

/**
 * Turns a long press into `contextmenu`, which iOS never fires. If nothing handles that, it calls `onHold`, which
 * returns whether it did something. A press that was used ends without a click. Returns the way to stop listening.
 */
export function listenForLongPress(onHold: (target: Element, x: number, y: number) => boolean): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let pressed: PointerEvent | undefined;
  let wasUsed = false;
  const cancel = (): void => {
    clearTimeout(timer);
    pressed = undefined;
  };
  const hold = (): void => {
    const { target, clientX = 0, clientY = 0 } = pressed ?? {};
    cancel();
    if (!(target instanceof Element)) return;
    const menu = new MouseEvent('contextmenu', { bubbles: true, cancelable: true, clientX, clientY });
    wasUsed = !target.dispatchEvent(menu) || onHold(target, clientX, clientY);
  };
  const down = (event: PointerEvent): void => {
    cancel();
    wasUsed = false;
    // A second finger makes it a pinch.
    if (!['touch', 'pen'].includes(event.pointerType) || !event.isPrimary) return;
    pressed = event;
    timer = setTimeout(hold, LONG_IN_MS);
  };
  const move = ({ clientX, clientY }: PointerEvent): void => {
    if (pressed && Math.hypot(clientX - pressed.clientX, clientY - pressed.clientY) > SLIP_IN_PX) cancel();
  };
  // Android has a long press of its own, before or after ours.
  const replaceNativeMenu = (event: MouseEvent): void => {
    if (!event.isTrusted || !(pressed || wasUsed)) return;
    event.stopPropagation();
    if (pressed) hold();
    if (wasUsed) event.preventDefault();
  };
  const dropClick = (event: TouchEvent): void => {
    if (wasUsed && event.cancelable) event.preventDefault();
    wasUsed = false;
  };
  const stop = new AbortController();
  const first = { capture: true, signal: stop.signal };
  document.addEventListener('pointerdown', down, first);
  document.addEventListener('pointermove', move, first);
  document.addEventListener('pointerup', cancel, first);
  document.addEventListener('pointercancel', cancel, first);
  document.addEventListener('contextmenu', replaceNativeMenu, first);
  document.addEventListener('touchend', dropClick, first);
  return () => {
    cancel();
    stop.abort();
  };
}
