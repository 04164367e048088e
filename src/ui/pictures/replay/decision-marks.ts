/** What the scheduler's view draws between its boxes, once they have their places. */

import { arrange, carried, column, row, SPACER } from '../../diagram/box.ts';
import type { Item } from '../../diagram/frame.ts';
import { centreOf, point, rect, rightOf } from '../../diagram/geometry.ts';
import type { CloseUp, DecisionView } from '../../shapes/poses/close-up-pose.ts';
import { GROUND, LINE, surface, TONES } from '../../shapes/basics.ts';
import { spillId, verdictCue } from '../../shapes/scheduling/candidates.ts';
import { CARGO } from '../../shapes/cargo.ts';
import { SCHEDULER_VIEW, VIEW_SURFACE } from '../../shapes/scheduling/scheduler-view.ts';
import { ghostBox, OVERFLOW_MAX, overflowId, usedOf } from '../../shapes/nodes/track.ts';
import type { Ports } from './ports.ts';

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
  ];
}
