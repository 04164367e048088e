/** What the scheduler's view draws between its boxes, once they have their places. */

import { arrange, carried, column, row, SPACER } from '../../../diagram/box.ts';
import type { Item } from '../../../diagram/frame.ts';
import { bottomOf, boundsOf, centreOf, point, rect, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { CHANGE_SHARE } from '../../../diagram/tween.ts';
import { CANDIDATE_ROWS_MAX, type CloseUp, type DecisionView } from '../close-up-pose.ts';
import { GROUND, LINE, surface, tint, TONES } from '../shapes/basics.ts';
import { spillId, verdictCue } from '../shapes/candidates.ts';
import { CARGO } from '../shapes/cargo.ts';
import { SCHEDULER_VIEW, VIEW_SURFACE } from '../shapes/scheduler-view.ts';
import { segmentId, shadeOf, stageCue } from '../shapes/scores.ts';
import { ghostBox, OVERFLOW_MAX, overflowId, usedOf } from '../shapes/track.ts';
import type { Lanes } from './lanes.ts';

/** Ribbons join the same plugin in neighbouring bars. */
function ribbons(lanes: Lanes, view: DecisionView): readonly Item[] {
  const { candidates, plugins } = view;
  if (lanes.form.isStacked || candidates.length > CANDIDATE_ROWS_MAX) return [];
  return candidates.slice(1).flatMap(({ name }, above) =>
    plugins.flatMap((_, i) => {
      const [top, bottom] = [
        lanes.find(segmentId(candidates[above]?.name ?? '', i)),
        lanes.find(segmentId(name, i)),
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
function neck(lanes: Lanes): readonly Item[] {
  const [card, view] = [lanes.rectOf('scheduler'), lanes.find(SCHEDULER_VIEW)];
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
export function trials(lanes: Lanes, view: DecisionView, { app, colour }: CloseUp['pod']): readonly Item[] {
  const start = centreOf(lanes.rectOf(CARGO.copy));
  return (view.plays.includes('filter') ? view.candidates : []).flatMap(({ name, track, verdict }, i) => {
    const well = lanes.find(`track:${name}`);
    if (well === undefined || verdict.tone === 'plain') return [];
    const [pixels, used] = [well.width / track.length, Math.min(track.length, usedOf(track))];
    const size = {
      width: Math.min(track.request, track.length + OVERFLOW_MAX - used) * pixels,
      height: well.height - 8,
    };
    const end = point(well.x + used * pixels + size.width / 2, centreOf(well).y);
    return carried(ghostBox(`cargo:trial:${name}`, app, colour, size, lanes.form.scale), {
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

export function withDecisionMarks(lanes: Lanes, view: DecisionView): readonly Item[] {
  const spills = new Map(
    view.candidates.map(({ name }) => [overflowId(name), lanes.rectOf(spillId(name)).width]),
  );
  const spilled = (item: Item, spill = 0): Item =>
    spill === 0
      ? item
      : { ...item, parent: SCHEDULER_VIEW, rect: { ...item.rect, width: item.rect.width + spill } };
  return [
    ...lanes.items.map((item) => spilled(item, spills.get(item.id))),
    ...lanes.items.filter(({ id }) => spills.has(id)).flatMap(limitLine),
    ...neck(lanes),
    ...ribbons(lanes, view),
  ];
}
