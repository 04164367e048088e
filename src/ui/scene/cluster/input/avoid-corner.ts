/** Keeps the fitted map clear of the view switch and the zoom buttons, which float over its top left corner. */
import type { Viewport } from '@xyflow/react';
import type { Rect, Size } from '../../../diagram/geometry.ts';

const GAP_IN_PX = 4;
const SHRINK_STEP = 0.98;
const SHRINK_STEPS_MAX = 30;

/** Moves the map right or down until no card is in the corner, and shrinks it only if that is not enough. */
export function avoidCorner(
  fitted: Viewport,
  picture: Size,
  cards: readonly Rect[],
  room: Size,
  controls: readonly Size[],
): Viewport {
  for (let step = 0; step < SHRINK_STEPS_MAX; step += 1) {
    const zoom = fitted.zoom * SHRINK_STEP ** step;
    const slack = { x: room.width - picture.width * zoom, y: room.height - picture.height * zoom };
    const centred = step === 0 ? fitted : { x: Math.round(slack.x / 2), y: Math.round(slack.y / 2), zoom };
    const covered = controls.flatMap((control) =>
      cards
        .filter(
          (card) => centred.x + card.x * zoom < control.width && centred.y + card.y * zoom < control.height,
        )
        .map((card) => ({ x: control.width - card.x * zoom, y: control.height - card.y * zoom })),
    );
    if (covered.length === 0) return centred;
    const x = Math.ceil(Math.max(...covered.map((clear) => clear.x)) + GAP_IN_PX);
    if (x <= slack.x - GAP_IN_PX) return { ...centred, x };
    const y = Math.ceil(Math.max(...covered.map((clear) => clear.y)) + GAP_IN_PX);
    if (y <= slack.y - GAP_IN_PX) return { ...centred, y };
  }
  return fitted;
}

/** The controls in the map's top left corner. */
export function cornerControls(map: Element): readonly Element[] {
  return [...(map.closest('main')?.querySelectorAll('[data-view-switch], [data-zoom-controls]') ?? [])];
}

/** How far each control reaches into the map's box. A control in a row of its own does not reach it. */
export function coveredCorner(map: Element): readonly Size[] {
  const box = map.getBoundingClientRect();
  return cornerControls(map)
    .map((control) => control.getBoundingClientRect())
    .map(({ right, bottom }) => ({ width: right - box.left, height: bottom - box.top }))
    .filter(({ height }) => height > 0);
}
