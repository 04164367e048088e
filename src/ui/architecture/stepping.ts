/** Back and Next: through the tour, or through the stops of each layer. */
import { MAP_LAYERS } from '../../protocol/step-view.ts';
import { isArchitectureAlone, layerOf, stopOf, tourOf, withArchitecture } from '../session/canvas.ts';
import { setArchitecture } from '../session/change-canvas.ts';
import type { Session } from '../session/session.ts';
import { storylineOf } from './storylines/storyline.ts';
import { TOUR } from './tour.ts';

/** A stop that is past the end of any path. */
export const WHOLE_PATH = 99;

/** Whether the tour, or the lit layer, has a further step in this direction. */
export function hasArchitectureStep(session: Session, direction: 1 | -1): boolean {
  const tour = tourOf(session.state);
  if (tour !== null) return TOUR[tour + direction] !== undefined;
  const count = storylineOf(session).steps.length;
  const next = Math.min(stopOf(session.state), count) + direction;
  return next >= 0 && next <= count;
}

/** Whether Next has nowhere to go: after the last layer's path, or while that path is still being simulated. */
export function isAtMapEnd(session: Session): boolean {
  const { state } = session;
  const isLastLayer = tourOf(state) === null && layerOf(state) === MAP_LAYERS.at(-1);
  return isArchitectureAlone(state) && isLastLayer && !hasArchitectureStep(session, 1);
}

/** After the tour comes the overview, and after a layer the next one. Returns false in other views. */
export function stepArchitecture(session: Session, direction: 1 | -1): boolean {
  const { state } = session;
  if (!isArchitectureAlone(state)) return false;
  const [tour, hasStep] = [tourOf(state), hasArchitectureStep(session, direction)];
  const layer = MAP_LAYERS[MAP_LAYERS.indexOf(layerOf(state)) + direction];
  session.select(null);
  if (tour !== null) {
    const next = hasStep ? tour + direction : direction === 1 ? null : tour;
    session.set({ canvas: withArchitecture(state.canvas, { tour: next, layer: 'overview' }) });
  } else if (hasStep) {
    const count = storylineOf(session).steps.length;
    setArchitecture(session, { stop: Math.min(stopOf(state), count) + direction });
  } else if (layer !== undefined)
    setArchitecture(session, { layer, ...(direction === -1 && { stop: WHOLE_PATH }) });
  return true;
}
