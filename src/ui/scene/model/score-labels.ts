/** Finds a place for each plugin's name, beside one of its segments. */
import { clamp, overlaps, type Rect, rect, rightOf } from '../../diagram/geometry.ts';

const LABEL_HEIGHT = 44;
const GAP = 4;

export interface SegmentColumn {
  readonly labelWidth: number;
  /** The plugin's segment in each bar. */
  readonly segments: readonly Rect[];
}

/** One rectangle for each column, or undefined if there is no room. Labels stay within `area` and off `taken`. */
export function placeScoreLabels(
  columns: readonly SegmentColumn[],
  area: Rect,
  taken: readonly Rect[],
): readonly (Rect | undefined)[] {
  const placed: Rect[] = [...taken];
  return columns.map(({ labelWidth, segments }) => {
    const beside = (segment: Rect | undefined, side: 'above' | 'below'): readonly Rect[] => {
      if (segment === undefined || segment.width === 0) return [];
      const y = side === 'below' ? segment.y + segment.height + GAP : segment.y - GAP - LABEL_HEIGHT;
      return [segment.x, Math.max(segment.x, rightOf(segment) - 30)].map((x) =>
        rect(clamp(x, area.x, rightOf(area) - labelWidth), y, labelWidth + GAP, LABEL_HEIGHT),
      );
    };
    // The space between two bars has the ribbons, so it is used last.
    const candidates = [
      ...beside(segments.at(-1), 'below'),
      ...beside(segments[0], 'above'),
      ...segments.flatMap((segment) => [...beside(segment, 'below'), ...beside(segment, 'above')]),
    ];
    const free = candidates.find((box) => placed.every((other) => !overlaps(box, other)));
    if (free !== undefined) placed.push(free);
    return free;
  });
}
