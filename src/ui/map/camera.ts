import type { ReactFlowInstance, Viewport } from '@xyflow/react';
import { avoidCorner } from '../scene/cluster/input/avoid-corner.ts';
import type { Layout } from './graph/layout.ts';
import { offsetBy } from '../diagram/card-offsets.ts';
import { PORTRAIT_MARGIN } from './graph/portrait-layout.ts';
import type { Rect } from './graph/rect.ts';
import { STORY_SIZES } from './graph/sizes.ts';
import type { MapMessage } from './graph/messages.ts';
import type { PageBox } from '../session/view-command.ts';
import { type ViewportFrame, stableViewport, stableMapSize } from './stable-viewport.ts';

export const ZOOM_MIN = 0.2;
export const ZOOM_MAX = 2.5;
const FIT_ZOOM_MAX = 1.5;
/** A Story is read from the last row: on a large screen it is large. */
const STORY_ZOOM_MAX = 2.2;
const CAMERA_MS = 320;
const MARGIN = 16;

/** The viewport that shows the whole picture. At its own size where that nearly fits, so that words stay at the size they were set in. */
export function fitViewport(
  layout: Pick<Layout, 'width' | 'height'>,
  width: number,
  height: number,
): Viewport {
  // A low canvas needs its height for the text.
  const marginY = height < layout.height + MARGIN * 2 ? MARGIN / 2 : MARGIN;
  const free = Math.min((width - MARGIN * 2) / layout.width, (height - marginY * 2) / layout.height);
  // Below its own size, legibility matters more than margins.
  const snug = Math.min(1, (width - 8) / layout.width, (height - MARGIN) / layout.height);
  const zoom = Math.min(FIT_ZOOM_MAX, Math.max(ZOOM_MIN, free, snug));
  return {
    x: Math.round((width - layout.width * zoom) / 2),
    y: Math.round((height - layout.height * zoom) / 2),
    zoom,
  };
}

/** From the picture of a Story to the border of its room, in px. */
const STORY_MARGIN = { x: 16, y: 10 } as const;

/** A road has no waiting Pods below it, but the buttons of its requests stand there. */
const STORY_HEIGHT = STORY_SIZES.waiting.y + STORY_SIZES.waiting.height;

/** The viewport of a Story: as large as there is room for, and the empty place of waiting Pods below counted as margin where that is enough. */
export function fitStory(layout: Layout, width: number, height: number): Viewport {
  const zoom = Math.min(
    STORY_ZOOM_MAX,
    Math.max(
      ZOOM_MIN,
      Math.min((width - STORY_MARGIN.x * 2) / layout.width, (height - STORY_MARGIN.y * 2) / layout.height),
    ),
  );
  const free = height - layout.height * zoom;
  const below = (layout.height - bottomOf(layout)) * zoom;
  return {
    x: Math.round((width - layout.width * zoom) / 2),
    y: Math.round(Math.min(free - STORY_MARGIN.y, (free + below) / 2)),
    zoom,
  };
}

/** Lower end of the cards: below them is room that is mostly empty. */
export const bottomOf = (layout: Pick<Layout, 'cards'>): number =>
  Math.max(0, ...[...layout.cards.values()].map((card) => card.y + card.height));

/** Of the room, what a thing takes that the camera has come near to. */
const NEAR_SHARE = 0.8;

/** The viewport that shows a part of the room as large as it may be; both are px of the page. */
export function zoomedViewport({ x, y, zoom }: Viewport, room: PageBox, box: PageBox): Viewport {
  const fits = Math.min(room.width / box.width, room.height / box.height) * NEAR_SHARE;
  const next = Math.max(zoom, Math.min(ZOOM_MAX, zoom * fits));
  const middle = {
    x: (box.x + box.width / 2 - room.x - x) / zoom,
    y: (box.y + box.height / 2 - room.y - y) / zoom,
  };
  return { x: room.width / 2 - middle.x * next, y: room.height / 2 - middle.y * next, zoom: next };
}

/** Moves the camera for fit, zoom and follow. */
export interface Camera {
  readonly fit: (animate: boolean) => void;
  /** Shows a place of the page large; null goes back to where the camera was before. */
  readonly comeNear: (box: PageBox | null) => void;
  readonly zoomBy: (factor: number) => void;
  readonly toggleFollow: () => void;
  readonly leaveFollow: () => void;
  /** Keeps the chosen message in the middle while it is followed and time runs: a pause holds the camera, too. */
  readonly track: (tokens: readonly MapMessage[], playing: boolean) => void;
  readonly setDragging: (dragging: boolean) => void;
  readonly isFollowing: () => boolean;
}

export interface CameraOptions {
  readonly flow: ReactFlowInstance;
  readonly sizeOf: () => { readonly width: number; readonly height: number };
  /** Where the map stands on the page. */
  readonly roomOf: () => PageBox;
  /** The top left corner that other controls cover. */
  readonly cornerOf: () => readonly { readonly width: number; readonly height: number }[];
  readonly layoutOf: () => Layout;
  /** What has to be seen: more than the layout's own size where cards were put outside it. */
  readonly boundsOf: () => Rect;
  readonly windowOf: () => { readonly width: number; readonly height: number };
  /** Whether a column may come to stand beside a Story's map. For a projector none does: the map has all the room. */
  readonly hasColumn: () => boolean;
  readonly reducedMotion: () => boolean;
  readonly onFollow: (following: boolean) => void;
}

/** Share of the way to the followed message that the camera goes in one frame. */
const TRACK_SHARE = 0.12;

/** The chosen message; once it has arrived, what is on its way of the same request, so that one request is followed to its answer. */
export function followedMessage(tokens: readonly MapMessage[]): MapMessage | undefined {
  const chosen = tokens.find((token) => token.selected);
  if (chosen?.state !== 'ghost') return chosen;
  const exchange = chosen.hops[0]?.exchange ?? 0;
  const onward = tokens.find(
    (token) => !token.selected && exchange > 0 && token.hops.some((hop) => hop.exchange === exchange),
  );
  return onward ?? chosen;
}

export function makeCamera(options: CameraOptions): Camera {
  let following = false;
  let dragging = false;
  let lastTokens: readonly MapMessage[] = [];
  const duration = (): number => (options.reducedMotion() ? 0 : CAMERA_MS);
  const setFollowing = (next: boolean): void => {
    following = next;
    options.onFollow(next);
  };
  let kept: ViewportFrame | null = null;
  let hadColumn = true;
  const whole = (): Viewport => {
    const { x, y, width, height } = options.boundsOf();
    const layout = options.layoutOf();
    const cards = new Map([...layout.cards].map(([id, card]) => [id, offsetBy(card, { x: -x, y: -y })]));
    const view = wholeOf({ ...layout, cards, width, height });
    return { x: view.x - x * view.zoom, y: view.y - y * view.zoom, zoom: view.zoom };
  };
  const wholeOf = (layout: Layout): Viewport => {
    const { width, height } = options.sizeOf();
    if (layout.machineForm === 'portrait') {
      const y = Math.max(PORTRAIT_MARGIN, Math.round((height - layout.height) / 2));
      return { x: Math.round((width - layout.width) / 2), y, zoom: 1 };
    }
    if (layout.machineForm !== 'story') {
      const cards = [...layout.cards.values(), ...(layout.controlPlane ? [layout.controlPlane] : [])];
      return avoidCorner(
        fitViewport(layout, width, height),
        layout,
        cards,
        { width, height },
        options.cornerOf(),
      );
    }
    const hasColumn = options.hasColumn();
    if (hasColumn !== hadColumn) kept = null;
    hadColumn = hasColumn;
    const room = hasColumn ? stableMapSize({ width, height }, options.windowOf()) : { width, height };
    const fitted = {
      viewport: fitStory(
        { ...layout, height: Math.max(layout.height, STORY_HEIGHT) },
        room.width,
        room.height,
      ),
      picture: { width: layout.width, height: bottomOf(layout) },
      window: options.windowOf(),
    };
    const next = stableViewport(kept, fitted, room);
    kept = next.kept;
    return next.shown.viewport;
  };
  const fit = (animate: boolean): void => {
    const { width, height } = options.sizeOf();
    if (width === 0 || height === 0) return;
    void options.flow.setViewport(whole(), { duration: animate ? duration() : 0 });
  };
  const chosen = (): MapMessage | undefined => followedMessage(lastTokens);
  let from: Viewport | null = null;
  return {
    fit,
    comeNear: (box) => {
      const now = options.flow.getViewport();
      const next = box === null ? from : zoomedViewport(now, options.roomOf(), box);
      from = box === null ? null : (from ?? now);
      if (next !== null) void options.flow.setViewport(next, { duration: duration() });
    },
    zoomBy: (factor) =>
      void options.flow.zoomTo(Math.min(ZOOM_MAX, Math.max(ZOOM_MIN, options.flow.getZoom() * factor)), {
        duration: duration(),
      }),
    toggleFollow: () => {
      setFollowing(!following);
      if (!following) return fit(true);
      const token = chosen();
      if (token)
        void options.flow.setCenter(token.x, token.y, {
          zoom: Math.max(1.2, options.flow.getZoom()),
          duration: duration(),
        });
    },
    leaveFollow: () => {
      if (following) setFollowing(false);
    },
    track: (tokens, playing) => {
      lastTokens = tokens;
      const token = chosen();
      if (!following || !playing || dragging || options.reducedMotion() || !token) return;
      const { width, height } = options.sizeOf();
      const { x, y, zoom } = options.flow.getViewport();
      const dx = width / 2 - (token.x * zoom + x);
      const dy = height / 2 - (token.y * zoom + y);
      if (Math.hypot(dx, dy) < 1) return;
      void options.flow.setViewport({ x: x + dx * TRACK_SHARE, y: y + dy * TRACK_SHARE, zoom });
    },
    setDragging: (next) => {
      dragging = next;
    },
    isFollowing: () => following,
  };
}
