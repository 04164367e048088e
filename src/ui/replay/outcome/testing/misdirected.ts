import { groupBy } from '../../../../base/collections/group-by.ts';
import type { Frame } from '../../../diagram/frame.ts';
import { overlaps, type Point, rect } from '../../../diagram/geometry.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';

/** The arrows that end at a card, although none of their requests is about a record on it. */
export function misdirectedOf({ wires, items }: Frame, trace: TraceWindow): readonly string[] {
  const cards = items.filter(({ id }) => /^(?:outcome|context|missing):\S+$/.test(id));
  // The reports of several nodes merge into one arrow.
  const arrows = groupBy(
    wires.filter(({ id }) => id.startsWith('hop:')),
    ({ points }) => {
      const { x, y } = points.at(-1) as Point;
      return `${x} ${y}`;
    },
  );
  return [...arrows.values()].flatMap((branches) => {
    const { x, y } = branches.flatMap(({ points }) => points).at(-1) as Point;
    const card = cards.find((one) => overlaps(one.rect, rect(x, y - 3, 1, 1)));
    if (!card) return [];
    const cited = JSON.stringify(card.evidence);
    const keys = branches
      .flatMap(({ evidence }) => (evidence?.kind === 'observed' ? evidence.events : []))
      .map((event) => trace.hopById(event)?.subject);
    // A creation is addressed to its collection.
    const isWritten = keys.some((key) => cited.includes(`"${key}"`) || cited.includes(`"${key}/`));
    return isWritten ? [] : `${keys.join()} ends at ${cited}`;
  });
}
