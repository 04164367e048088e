/** Where the camera is during a story step: close to the cards that take part in it. */
import { viewportFor, visibleRectOf } from '../../../diagram/camera.ts';
import { offsetBy } from '../../../diagram/card-offsets.ts';
import { glide } from '../../../diagram/easing.ts';
import {
  boundsOf,
  centreOf,
  clamp,
  inflate,
  lerpRect,
  point,
  type Rect,
  type Size,
} from '../../../diagram/geometry.ts';
import { avoidCorner } from '../input/avoid-corner.ts';
import type { ClusterLayout } from '../layout.ts';
import type { StepCards, StoryFrame } from './story-frame.ts';
import { USERS } from './topology.ts';

const ZOOM_MAX = 1.9;
/** A smaller gain in size is not worth a move. */
const GAIN_MIN = 1.25;
const MARGIN = 20;
/** The camera arrives in this share of a step. */
const CAMERA_SHARE = 0.55;

export interface ShotSettings {
  readonly layout: ClusterLayout;
  readonly screen: Size;
  /** What is visible when the camera shows the whole cluster. */
  readonly whole: Rect;
  /** How far the controls reach into the top left corner. */
  readonly controls: readonly Size[];
  /** The start of the step during which the user asked for the whole cluster. */
  readonly wholeAtUs?: number | undefined;
}

function shotOf(
  one: StepCards | undefined,
  { layout, screen, whole, controls, wholeAtUs }: ShotSettings,
): Rect {
  if (one === undefined || one.step.atUs === wholeAtUs) return whole;
  const boxes = one.framed.flatMap((id) => (id === USERS ? layout.traffic : (layout.cards.get(id) ?? [])));
  if (boxes.length === 0) return whole;
  const subject = inflate(boundsOf(boxes), MARGIN);
  const zoom = Math.min(ZOOM_MAX, viewportFor(subject, screen).zoom);
  const { width, height } = visibleRectOf({ x: 0, y: 0, zoom }, screen);
  if (width * GAIN_MIN >= whole.width) return whole;
  // A close-up stays inside the whole picture, so that it shows neighbours instead of empty space.
  const { x, y } = centreOf(subject);
  const left = clamp(x - width / 2, whole.x, whole.x + whole.width - width);
  const top = clamp(y - height / 2, whole.y, whole.y + whole.height - height);
  const centred = { x: (subject.x - left) * zoom, y: (subject.y - top) * zoom, zoom };
  const cards = boxes.map((box) => offsetBy(box, point(-subject.x, -subject.y)));
  const clear = avoidCorner(centred, subject, cards, screen, controls);
  return offsetBy(visibleRectOf(clear, screen), subject);
}

export const cameraAt = ({ previous, current, progress }: StoryFrame, settings: ShotSettings): Rect =>
  lerpRect(shotOf(previous, settings), shotOf(current, settings), glide(progress, 0, CAMERA_SHARE));
