/** Checks that a story's places stay still, without a browser. */
import type { Frame } from '../../diagram/frame.ts';

/** The IDs of the outermost boxes that are not at the same place in all frames that have them. */
export function movedPlaces(frames: readonly Frame[]): readonly string[] {
  const seen = new Map<string, string>();
  const moved = new Set<string>();
  for (const { id, parent, rect } of frames.flatMap(({ items }) => items)) {
    if (parent !== '') continue;
    const at = [rect.x, rect.y, rect.width, rect.height].map(Math.round).join();
    if ((seen.get(id) ?? at) !== at) moved.add(id);
    seen.set(id, at);
  }
  return [...moved];
}
