/** Where the parts of the open etcd are. */
import { bottomOf, point, type Point, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import type { Sketch } from '../../../shapes/sketch.ts';

export interface RaftLayout {
  /** The size of a subject's text. All lengths are multiples of it. */
  readonly unit: number;
  readonly panel: Rect;
  /** Beside the members' names, from the first row to the last. */
  readonly body: Rect;
  readonly gauge: Rect | undefined;
  readonly rowHeight: number;
  readonly avatar: { readonly left: number; readonly size: number };
  /** The top of kube-apiserver's card. */
  readonly clientY: number;
  readonly yOf: (row: number) => number;
  /** A path in the left margin. `lane` runs from 0 at the panel's edge to 1 at the members. */
  readonly marginPath: (fromY: number, toY: number, lane: number) => readonly Point[];
}

/** On a phone, a member's name is below its avatar, and the gauge below the members. */
export function raftLayoutOf(
  { area, scale, isNarrow }: Sketch,
  count: number,
  { hasGauge, isElection }: { readonly hasGauge: boolean; readonly isElection: boolean },
): RaftLayout {
  const unit = scale.subject;
  const panel = rect(area.x, area.y, area.width, area.height - unit * (isNarrow ? 6.4 : 4.3));
  const [top, gaugeWidth] = [panel.y + unit * (isNarrow ? 4.6 : 3.3), unit * 10];
  const below = unit * (isNarrow && hasGauge ? 7 : 1.7);
  const rowHeight = Math.min(unit * 7, (bottomOf(panel) - top - below) / Math.max(count, 3));
  const avatar = {
    left: panel.x + unit * (isNarrow ? 3.8 : isElection ? 11 : 4.9),
    size: Math.min(unit * 3.1, rowHeight - (isNarrow ? unit * 3 : 6)),
  };
  const left = avatar.left + unit * (isNarrow ? 6.4 : 11);
  const right = rightOf(panel) - unit * 0.6 - (hasGauge && !isNarrow ? gaugeWidth + unit * 0.5 : 0);
  const gauge = isNarrow
    ? rect(panel.x + 6, bottomOf(panel) - unit * 5.2 - 6, panel.width - 12, unit * 5.2)
    : rect(right + unit * 0.5, panel.y + unit * 0.6, gaugeWidth, panel.height - unit * 1.2);
  return {
    unit,
    panel,
    rowHeight,
    avatar,
    body: rect(left, top, right - left, rowHeight * count),
    gauge: hasGauge ? gauge : undefined,
    clientY: bottomOf(panel) + unit * (isNarrow ? 3.2 : 1.9),
    yOf: (row) => top + rowHeight * (row + 0.5),
    marginPath: (fromY, toY, lane) => {
      const [edge, x] = [avatar.left - 5, panel.x + 8 + (avatar.left - panel.x - 13) * lane];
      return [point(edge, fromY), point(x, fromY), point(x, toY), point(edge, toY)];
    },
  };
}
