/** What the scheduler's view draws between its boxes, once they have their places. */

import { arrange, carried, column, row, SPACER } from '../../diagram/box.ts';
import type { Item } from '../../diagram/frame.ts';
import { bottomOf, boundsOf, centreOf, point, rect, type Rect, rightOf } from '../../diagram/geometry.ts';
import { CHANGE_SHARE } from '../../diagram/tween.ts';
import { CANDIDATE_ROWS_MAX, type CloseUp, type DecisionView } from '../../shapes/poses/close-up-pose.ts';
import { GROUND, LINE, surface, tint, TONES } from '../../shapes/basics.ts';
import { spillId, verdictCue } from '../../shapes/scheduling/candidates.ts';
import { CARGO } from '../../shapes/cargo.ts';
import { SCHEDULER_VIEW, VIEW_SURFACE } from '../../shapes/scheduling/scheduler-view.ts';
import { segmentId, shadeOf, stageCue } from '../../shapes/scheduling/scores.ts';
import { ghostBox, OVERFLOW_MAX, overflowId, usedOf } from '../../shapes/nodes/track.ts';
import type { Ports } from './ports.ts';

/** Ribbons join the same plugin in neighbouring bars. */
function ribbons(ports: Ports, view: DecisionView): readonly Item[] {
  const { candidates, plugins } = view;
  if (ports.style.isStacked || candidates.length > CANDIDATE_ROWS_MAX) return [];
  return candidates.slice(1).flatMap(({ name }, above) =>
    plugins.flatMap((_, i) => {
      const [top, bottom] = [
        ports.find(segmentId(candidates[above]?.name ?? '', i)),
        ports.find(segmentId(name, i)),
      ];
      if (!top || !bottom) return [];
      const { x, width } = boundsOf([top, bottom]);
      const edgeOf = (segment: Rect) => [segment.x - x, rightOf(segment) - x] as const;
      const paint = {
        kind: 'ribbon',
        colour: tint(shadeOf(view, i).fill, 0.14),
        top: edgeOf(top),
        bottom: edgeOf(bottom),
      } as const;
      return arrange(
        row({
          id: `ribbon:${name}:${i}`,
          paint,
          cue: stageCue(view, 'score', i / plugins.length) + 1.5 * CHANGE_SHARE,
        }),
        rect(x, bottomOf(top) + 2, width, bottom.y - bottomOf(top) - 4),
      );
    }),
  );
}

/** Joins the scheduler's card and its view into one outline. */
function neck(ports: Ports): readonly Item[] {
  const [card, view] = [ports.rectOf('scheduler'), ports.find(SCHEDULER_VIEW)];
  if (view === undefined) return [];
  const edge = row({ height: 1.6, grow: 1, paint: surface(VIEW_SURFACE.stroke ?? LINE, { radius: 0 }) });
  const [x, overlap] = [rightOf(card) - 11, 14];
  const box = column(
    { id: 'neck', paint: surface(GROUND, { radius: 0 }) },
    row({}, edge, row({ width: overlap })),
    SPACER,
    row({}, edge),
  );
  return arrange(box, rect(x, card.y - 0.8, view.x + overlap - x, card.height + 1.6));
}

/** The Pod flies from the queue into each node's track. */
export function trials(ports: Ports, view: DecisionView, { app, colour }: CloseUp['pod']): readonly Item[] {
  const start = centreOf(ports.rectOf(CARGO.copy));
  return (view.plays.includes('filter') ? view.candidates : []).flatMap(({ name, track, verdict }, i) => {
    const well = ports.find(`track:${name}`);
    if (well === undefined || verdict.tone === 'plain') return [];
    const [pixels, used] = [well.width / track.length, Math.min(track.length, usedOf(track))];
    const size = {
      width: Math.min(track.request, track.length + OVERFLOW_MAX - used) * pixels,
      height: well.height - 8,
    };
    const end = point(well.x + used * pixels + size.width / 2, centreOf(well).y);
    return carried(ghostBox(`cargo:trial:${name}`, app, colour, size, ports.style.scale), {
      points: [start, end],
      span: [verdictCue(view, i - 1), verdictCue(view, i)],
    });
  });
}

/** Where the node's capacity ends. */
const limitLine = ({ id, rect: at, cue = 0 }: Item): readonly Item[] =>
  arrange(
    row({ id: `${id}:limit`, cue, paint: surface(TONES.bad) }),
    rect(at.x - 2, at.y - 7, 4, at.height + 14),
  );

export function withDecisionMarks(ports: Ports, view: DecisionView): readonly Item[] {
  const items = [...ports.items.values()];
  const spills = new Map(
    view.candidates.map(({ name }) => [overflowId(name), ports.rectOf(spillId(name)).width]),
  );
  const spilled = (item: Item, spill = 0): Item =>
    spill === 0
      ? item
      : { ...item, parent: SCHEDULER_VIEW, rect: { ...item.rect, width: item.rect.width + spill } };
  return [
    ...items.map((item) => spilled(item, spills.get(item.id))),
    ...items.filter(({ id }) => spills.has(id)).flatMap(limitLine),
    ...neck(ports),
    ...ribbons(ports, view),
  ];
}
