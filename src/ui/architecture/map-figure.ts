/** The map as the steps of an exported figure. */
import type { Caption, FigureStep } from '../figure/figure.ts';
import type { Translate } from '../kit/i18n.ts';
import { clipBetween, type Layout } from '../pictures/clip.ts';
import { layerOf, tourOf } from '../session/canvas.ts';
import type { Session } from '../session/session.ts';
import { architectureCaption, stopCaptionOf } from './caption.ts';
import { federationLayoutOf } from './federation-layout.ts';
import { federationSourceOf } from './federation-source.ts';
import { type Direction, mapLayoutOf, mapPoseOf } from './pose/pose.ts';
import { storylineOf } from './storylines/storyline.ts';
import { tourLayoutOf } from './tour-clips.ts';
import { tourObjectsAt } from './tour-facts/source.ts';
import { TOUR } from './tour.ts';

const STOP_IN_SECONDS = 1.5;

/** Each stop of the lit layer and then its whole path, or else only what is on screen. A lesson gives `caption`. */
export function mapFigureSteps(session: Session, t: Translate, caption: Caption): readonly FigureStep[] {
  const { state, trace, playhead } = session;
  const { roster, links, clusters, cluster, subjects } = state;
  const world = { trace, roster, links, clusters, cluster };
  const mapOf = (direction: Direction, us = playhead.us) =>
    mapLayoutOf(mapPoseOf(world, us, direction, t), t);
  const only = (frameOn: Layout): readonly FigureStep[] => [
    { ...(architectureCaption(session, t) ?? caption), clip: { frameOn }, motionInSeconds: 0 },
  ];
  const [layer, tour, federation] = [layerOf(state), TOUR[tourOf(state) ?? -1], federationSourceOf(session)];
  if (state.place.kind === 'lesson') return only(mapOf({ kind: 'subjects', layer, subjects }));
  if (tour !== undefined) {
    const objects = tour.isOpen ? tourObjectsAt(trace, playhead.us) : undefined;
    const opened = objects && tourLayoutOf(tour, { ...world, ...objects, us: playhead.us, t, federation });
    return only(opened ?? mapOf({ kind: 'tour', built: tour.built, added: tour.added }));
  }
  if (layer === 'overview') return only(mapOf({ kind: 'overview' }));
  const { steps, us } = storylineOf(session);
  if (steps.length === 0) return only(mapOf({ kind: 'subjects', layer, subjects: [] }));
  const layouts = Array.from(
    { length: steps.length + 1 },
    (_, stop) =>
      (layer === 'federation' && federation && federationLayoutOf(federation, steps, stop, cluster, t)) ||
      mapOf({ kind: 'path', layer, steps, stop }, us),
  );
  return layouts.map((layout, stop) => ({
    ...stopCaptionOf(layer, steps, stop, t),
    clip: clipBetween(layouts[stop - 1], layout),
    motionInSeconds: STOP_IN_SECONDS,
  }));
}
