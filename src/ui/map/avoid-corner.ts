/** Keeps the fitted map clear of the view switch, which floats over its top left corner. */
import type { Viewport } from '@xyflow/react';
import type { Rect } from './graph/rect.ts';

type Size = Pick<Rect, 'width' | 'height'>;

const GAP_IN_PX = 4;
const SHRINK_STEP = 0.98;
const SHRINK_STEPS_MAX = 30;

/** Moves the map right or down until no card is in the corner, and shrinks it only if that is not enough. */
export function avoidCorner(
  fitted: Viewport,
  picture: Size,
  cards: readonly Rect[],
  room: Size,
  corner: Size,
): Viewport {
  for (let step = 0; step < SHRINK_STEPS_MAX; step += 1) {
    const zoom = fitted.zoom * SHRINK_STEP ** step;
    const slack = { x: room.width - picture.width * zoom, y: room.height - picture.height * zoom };
    const centred = step === 0 ? fitted : { x: Math.round(slack.x / 2), y: Math.round(slack.y / 2), zoom };
    const covered = cards.filter(
      (card) => centred.x + card.x * zoom < corner.width && centred.y + card.y * zoom < corner.height,
    );
    if (covered.length === 0) return centred;
    const x = Math.ceil(corner.width + GAP_IN_PX - Math.min(...covered.map((card) => card.x)) * zoom);
    if (x <= slack.x - GAP_IN_PX) return { ...centred, x };
    const y = Math.ceil(corner.height + GAP_IN_PX - Math.min(...covered.map((card) => card.y)) * zoom);
    if (y <= slack.y - GAP_IN_PX) return { ...centred, y };
  }
  return fitted;
}

/** The part of a map's box that the view switch covers; empty where the switch has a row of its own. */
export function coveredCorner(map: Element): Size {
  const switches = map.closest('main')?.querySelector('[data-view-switch]')?.getBoundingClientRect();
  const box = map.getBoundingClientRect();
  if (switches === undefined || switches.bottom <= box.top) return { width: 0, height: 0 };
  return { width: switches.right - box.left, height: switches.bottom - box.top };
}
