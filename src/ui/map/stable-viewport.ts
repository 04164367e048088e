/** Keeps the Story map in place while captions and side columns change. */
import type { Viewport } from '@xyflow/react';

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Where the picture stands, and in how large a window. */
export interface ViewportFrame {
  readonly viewport: Viewport;
  /** What has to be seen of it: its cards. */
  readonly picture: Size;
  readonly window: Size;
}

/** A column of the page beside a Story's map (demos, what to try next, the inspector): its room is kept free, whether it is there or not. */
const COLUMN_WIDTH = 360;
/** In a narrower window the column would leave too little for the map. */
const COLUMN_FROM_WIDTH = 1200;
/** A smaller picture than this, for something that came for a while, is not kept. */
const KEPT_FROM = 0.85;
/** With so much more room the picture grows, after all. */
const GROWS_FROM = 1.12;

/** The room that a Story's map may count on, whatever stands beside it. */
export const stableMapSize = (room: Size, window: Size): Size => ({
  width: window.width >= COLUMN_FROM_WIDTH ? Math.min(room.width, window.width - COLUMN_WIDTH) : room.width,
  height: room.height,
});

const fits = ({ viewport, picture }: ViewportFrame, room: Size): boolean =>
  viewport.x + picture.width * viewport.zoom <= room.width &&
  viewport.y + picture.height * viewport.zoom <= room.height;

const isSame = (one: Size, two: Size): boolean => one.width === two.width && one.height === two.height;

/**
 * A Story's map stays where it is while it fits: a caption with a line more, or a column that comes and goes, moves nothing. Answers the frame
 * to show and the one to remember; a new window or another picture begins anew.
 */
export function stableViewport(
  last: ViewportFrame | null,
  fitted: ViewportFrame,
  room: Size,
): { readonly shown: ViewportFrame; readonly kept: ViewportFrame } {
  const isOld = last === null || !isSame(last.window, fitted.window) || !isSame(last.picture, fitted.picture);
  if (isOld) return { shown: fitted, kept: fitted };
  const gain = fitted.viewport.zoom / last.viewport.zoom;
  if (gain >= GROWS_FROM) return { shown: fitted, kept: fitted };
  if (fits(last, room)) return { shown: last, kept: last };
  return { shown: fitted, kept: gain >= KEPT_FROM ? fitted : last };
}
