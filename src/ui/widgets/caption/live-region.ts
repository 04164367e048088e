const saidAtMs = new WeakMap<Element, number>();
/** So many sentences stay to be read again; taking one away is not announced. */
const LINES_MAX = 20;

/**
 * Adds `text` as a line to a live region, unless its last line has the same `id`, and not sooner than `gapInMs` after the one before. Answers the way
 * to take a planned one back.
 */
export function announcePolitely(
  region: Element | null,
  id: string,
  text: string,
  gapInMs: number,
  silent: boolean,
): () => void {
  const last = region?.lastElementChild;
  if (region === null || silent || (last instanceof HTMLElement && last.dataset['id'] === id))
    return () => undefined;
  const wait = Math.max(0, (saidAtMs.get(region) ?? Number.NEGATIVE_INFINITY) + gapInMs - performance.now());
  const timer = setTimeout(() => {
    saidAtMs.set(region, performance.now());
    const line = document.createElement('p');
    line.dataset['id'] = id;
    line.textContent = text;
    region.append(line);
    if (region.childElementCount > LINES_MAX) region.firstElementChild?.remove();
  }, wait);
  return () => clearTimeout(timer);
}
