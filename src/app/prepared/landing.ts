/** A poster is laid out for a typical window, and the page for this one. So it glides into the page's picture, and then fades. */
import { frameOnScreen, withoutCues } from '../../ui/canvas/use-wall-glide.ts';
import { glide, ramp } from '../../ui/diagram/easing.ts';
import type { Frame } from '../../ui/diagram/frame.ts';
import { lerpRect, type Rect, rect } from '../../ui/diagram/geometry.ts';
import { CHANGE_SHARE, LEFT_AT, MOVED_AT, tween } from '../../ui/diagram/tween.ts';
import type { Session } from '../../ui/session/session.ts';

export const LANDING_IN_SECONDS = 0.6;
/** The share of the landing at which the glide ends and the fade begins. */
const LANDED_AT = 0.7;

/** A frame, and the part of the window that it is fitted into. */
export interface PlacedFrame {
  readonly frame: Frame;
  readonly box: Rect;
}

export interface Landing {
  readonly fromBox: Rect;
  /** Undefined if the page shows no picture. */
  readonly to: PlacedFrame | undefined;
}

export function pictureOnPage(session: Session): PlacedFrame | undefined {
  const frame = frameOnScreen(session);
  const svg = document.querySelector<SVGElement>('[data-canvas] [data-card="stage"]')?.ownerSVGElement;
  if (frame === undefined || !svg) return undefined;
  const { x, y, width } = svg.getBoundingClientRect();
  const scale = width / svg.width.baseVal.value;
  return { frame, box: rect(x, y, frame.size.width * scale, frame.size.height * scale) };
}

export function glideOf(from: PlacedFrame, to: PlacedFrame): (progress: number) => PlacedFrame {
  const frameAt = tween({ ...from.frame, zoom: undefined }, { ...withoutCues(to.frame), zoom: undefined });
  return (progress) => {
    const share = ramp(progress, 0, LANDED_AT) * (MOVED_AT + CHANGE_SHARE);
    return { frame: frameAt(share), box: lerpRect(from.box, to.box, glide(share, LEFT_AT / 2, MOVED_AT)) };
  };
}

export const opacityAt = (progress: number): number => 1 - ramp(progress, LANDED_AT, 1);
