/** Lets the wheel and one finger scroll the page around a picture. */

function pageScrolls(): boolean {
  if (window.self !== window.top) return true;
  const root = document.documentElement;
  const isLowWindow = getComputedStyle(root).getPropertyValue('--canvas-min-h') !== '';
  return isLowWindow && root.scrollHeight > root.clientHeight;
}

/**
 * In an embed or a low window, only two fingers, or the wheel with Ctrl or Cmd, move the camera. React Flow takes every
 * event that reaches it, so the others stop here. Returns the cleanup.
 */
export function allowPageScroll(picture: HTMLElement): () => void {
  const listening = new AbortController();
  const options = { capture: true, passive: true, signal: listening.signal };
  const onTouch = (event: TouchEvent) => {
    if (event.touches.length === 1 && pageScrolls()) event.stopPropagation();
  };
  const onWheel = (event: WheelEvent) => {
    if (!event.ctrlKey && !event.metaKey && pageScrolls()) event.stopPropagation();
  };
  picture.addEventListener('touchstart', onTouch, options);
  picture.addEventListener('touchmove', onTouch, options);
  picture.addEventListener('wheel', onWheel, options);
  return () => listening.abort();
}
