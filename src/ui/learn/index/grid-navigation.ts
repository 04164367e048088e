/** Moves the focus between lessons with the arrow keys. */
import type { KeyboardEvent } from 'react';

interface TilePosition {
  readonly left: number;
  readonly top: number;
}

/** Which of some things in rows an arrow key leads to, as an index; -1 for other keys, and where there is nothing that way. */
function neighborIndex(places: readonly TilePosition[], from: number, key: string): number {
  const here = places[from];
  if (here === undefined) return -1;
  if (key === 'ArrowLeft') return from - 1;
  if (key === 'ArrowRight') return from + 1 < places.length ? from + 1 : -1;
  if (key === 'Home') return 0;
  if (key === 'End') return places.length - 1;
  if (key !== 'ArrowUp' && key !== 'ArrowDown') return -1;
  const isBeyond = ({ top }: TilePosition) => (key === 'ArrowUp' ? top < here.top : top > here.top);
  const tops = places.filter(isBeyond).map(({ top }) => top);
  const row = key === 'ArrowUp' ? Math.max(...tops) : Math.min(...tops);
  const distance = (i: number) => Math.abs((places[i]?.left ?? 0) - here.left);
  return places.reduce(
    (best, { top }, i) => (top === row && (best === -1 || distance(i) < distance(best)) ? i : best),
    -1,
  );
}

export function focusNeighbor(event: KeyboardEvent<HTMLElement>): void {
  // Alt with an arrow is the browser's Back and Forward.
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  const tiles = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-lesson]')];
  const from = tiles.findIndex((tile) => tile === event.target);
  if (from === -1) return;
  const places = tiles.map((tile) => tile.getBoundingClientRect());
  const next = tiles[neighborIndex(places, from, event.key)];
  if (next === undefined) return;
  event.preventDefault();
  next.focus();
}
