/** Lets a one-finger touch on an embedded map scroll the host page. */

/**
 * One finger on the map scrolls the surrounding page; two move and zoom the map. The map takes every touch that it hears of, so it must not hear of those.
 * Returns the way to end it. (The scene itself leaves the wheel to the page unless Ctrl or Cmd is held.)
 */
export function allowPageScroll(map: HTMLElement): () => void {
  const hear = (event: TouchEvent) => {
    if (event.touches.length === 1) event.stopPropagation();
  };
  const names = ['touchstart', 'touchmove'] as const;
  for (const name of names) map.addEventListener(name, hear, { capture: true, passive: true });
  return () => {
    for (const name of names) map.removeEventListener(name, hear, { capture: true });
  };
}
