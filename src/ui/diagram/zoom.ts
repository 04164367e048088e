/** The frames between a picture and a closer one, which unfolds from its place in the first. */
import { glide, ramp } from './easing.ts';
import type { Frame, Item, Wire } from './frame.ts';
import { centreOf, lerp, lerpPoint, type Point, point, type Rect, rect, type Size } from './geometry.ts';

/** A picture is enlarged by `factor`, and its point `from` is moved to `to`. */
export interface Placement {
  readonly from: Point;
  readonly to: Point;
  readonly factor: number;
  readonly opacity: number;
}

function moved(frame: Frame, { from, to, factor, opacity }: Placement, prefix: string): Frame {
  const at = ({ x, y }: Point) => point(to.x + (x - from.x) * factor, to.y + (y - from.y) * factor);
  const itemOf = ({ id, parent, rect: area, paint, ...item }: Item): Item => ({
    id: prefix + id,
    parent: parent && prefix + parent,
    rect: rect(at(area).x, at(area).y, area.width * factor, area.height * factor),
    paint: paint?.kind === 'text' ? { ...paint, size: paint.size * factor } : paint,
    opacity: opacity * (item.opacity ?? 1),
    target: undefined,
    cue: undefined,
  });
  const wireOf = ({ junction: _junction, target: _target, ...wire }: Wire): Wire => ({
    ...wire,
    id: prefix + wire.id,
    points: wire.points.map(at),
    width: wire.width * factor,
    isHeadless: wire.isHeadless === true || factor <= 0.6,
    opacity,
  });
  const isShown = opacity > 0;
  // Bands and dots have sizes of their own, which do not follow their box.
  const scalable = (items: readonly Item[]) =>
    isShown ? items.filter(({ paint }) => paint?.kind !== 'band' && paint?.kind !== 'dots').map(itemOf) : [];
  return {
    size: frame.size,
    items: scalable(frame.items),
    labels: scalable(frame.labels),
    wires: isShown ? frame.wires.map(wireOf) : [],
  };
}

const middleOf = ({ width, height }: Size): Point => point(width / 2, height / 2);

const factorInto = (area: Size, { width, height }: Size): number =>
  Math.min(area.width / width, area.height / height);

/** The closer picture, while it unfolds from `place`. */
export const unfoldedFrom = (place: Rect, inner: Size, share: number): Placement => ({
  from: middleOf(inner),
  to: lerpPoint(centreOf(place), middleOf(inner), share),
  factor: lerp(factorInto(place, inner), 1, share),
  opacity: ramp(share, 0, 0.25),
});

/** The overview, while the camera moves past it into `place`. */
export const passedAt = (place: Rect, inner: Size, share: number): Placement => ({
  from: centreOf(place),
  to: unfoldedFrom(place, inner, share).to,
  factor: lerp(1, 1.6, share),
  opacity: 1 - ramp(share, 0.1, 0.6),
});

/** The overview, while it shrinks into `home`, where something smaller takes over. */
export const shrunkInto = (home: Rect, outer: Size, share: number): Placement => ({
  from: middleOf(outer),
  to: lerpPoint(middleOf(outer), centreOf(home), share),
  factor: lerp(1, factorInto(home, outer), share),
  opacity: 1 - ramp(share, 0.85, 1),
});

function unfolded(outer: Frame, inner: Frame, place: Rect, share: number): Frame {
  const behind = moved(outer, passedAt(place, inner.size, share), 'outer ');
  const front = moved(inner, unfoldedFrom(place, inner.size, share), 'inner ');
  return {
    size: {
      width: lerp(outer.size.width, inner.size.width, share),
      height: lerp(outer.size.height, inner.size.height, share),
    },
    items: [...behind.items, ...behind.labels, ...front.items],
    wires: [...behind.wires, ...front.wires],
    labels: front.labels,
  };
}

/** Undefined unless one of the frames has a place for the other. The motion is over at the progress `endAt`. */
export function zoomBetween(
  from: Frame,
  to: Frame,
  endAt: number,
): ((progress: number) => Frame) | undefined {
  const [before = Infinity, after = Infinity] = [from.zoom?.level, to.zoom?.level];
  const [outer, inner] = before < after ? [from, to] : [to, from];
  const place = before === after ? undefined : (inner.home ?? outer.zoom?.place);
  return (
    place &&
    ((progress) => {
      if (progress <= 0 || progress >= endAt) return progress <= 0 ? from : to;
      const share = glide(progress, 0, endAt);
      return unfolded(outer, inner, place, outer === from ? share : 1 - share);
    })
  );
}
