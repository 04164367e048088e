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
import type { Covered } from '../../../widgets/subjects/evidence-room.ts';
import { avoidCorner } from '../input/avoid-corner.ts';
import { type ClusterLayout, isNodeCard } from '../layout.ts';
import type { StepCards, StoryFrame } from './story-frame.ts';
import { USERS } from './topology.ts';

const ZOOM_MAX = 1.9;
/** A lesson's Pods stay closed, because their names and statuses are the subject. */
const LESSON_ZOOM_MAX = 1.6;
/** A smaller gain in size is not worth a move. */
/** Beside the terminal, a card of the control plane would otherwise fill the canvas. */
const COMPACT_ZOOM_MAX = 1.15;
const GAIN_MIN = 1.25;
const LESSON_GAIN_MIN = 1.08;
const MARGIN = 20;
const NARROW_ROOM_IN_PX = 600;
/** The camera arrives in this share of a step. */
const CAMERA_SHARE = 0.55;
/** It arrives sooner if messages follow, and makes room for the evidence once they have arrived. */
const FOLLOWING_SHARE = { arrival: 0.25, evidence: 0.75 } as const;

export interface ShotSettings {
  readonly layout: ClusterLayout;
  readonly screen: Size;
  /** What is visible when the camera shows the whole cluster. */
  readonly whole: Rect;
  /** How far the controls reach into the top left corner. */
  readonly controls: readonly Size[];
  /** The start of the step during which the user asked for the whole cluster. */
  readonly wholeAtUs?: number | undefined;
  readonly evidence?: Readonly<Record<string, Covered>>;
}

/** A close-up stays inside the whole picture where it can, so that it shows neighbours instead of empty space. */
function startOf(
  centre: number,
  length: number,
  subject: number,
  [from, size]: readonly [number, number],
): number {
  const inside =
    length > size ? from + (size - length) / 2 : clamp(centre - length / 2, from, from + size - length);
  return clamp(inside, centre + subject / 2 - length, centre - subject / 2);
}

function shotOfBoxes(
  boxes: readonly Rect[],
  zoomMax: number,
  settings: ShotSettings,
  covered?: Covered,
): Rect {
  const { screen, whole, controls } = settings;
  const room = {
    width: screen.width - (covered?.right ?? 0),
    height: screen.height - (covered?.bottom ?? 0),
  };
  const subject = inflate(boundsOf(boxes), room.width < NARROW_ROOM_IN_PX ? MARGIN / 2 : MARGIN);
  const zoom = Math.min(zoomMax, viewportFor(subject, room).zoom);
  const { width, height } = visibleRectOf({ x: 0, y: 0, zoom }, room);
  const { x, y } = centreOf(subject);
  const left = startOf(x, width, subject.width, [whole.x, whole.width]);
  const top = startOf(y, height, subject.height, [whole.y, whole.height]);
  const centred = { x: (subject.x - left) * zoom, y: (subject.y - top) * zoom, zoom };
  const cards = boxes.map((box) => offsetBy(box, point(-subject.x, -subject.y)));
  const clear = avoidCorner(centred, subject, cards, room, controls);
  return offsetBy(visibleRectOf(clear, screen), subject);
}

function zoomMaxOf({ zoomMax, area, step, framed }: StepCards, { arrangement }: ClusterLayout): number {
  if (zoomMax !== undefined || area) return zoomMax ?? ZOOM_MAX;
  if (arrangement === 'compact' && !framed.some(isNodeCard)) return COMPACT_ZOOM_MAX;
  return step.position ? LESSON_ZOOM_MAX : ZOOM_MAX;
}

/** While messages travel, the shot includes the cards that they pass. At the hold, it closes in on the subjects. */
function shotOf(one: StepCards | undefined, settings: ShotSettings, isHeld = true): Rect {
  const { layout, whole, wholeAtUs, evidence } = settings;
  if (one === undefined || one.step.atUs === wholeAtUs) return whole;
  const covered = isHeld ? evidence?.[one.step.what.code] : undefined;
  const zoomMax = zoomMaxOf(one, layout);
  if (one.area) return shotOfBoxes([one.area], zoomMax, settings, covered);
  const ids = isHeld ? one.framed : [...one.framed, ...(one.passed ?? [])];
  const boxes = ids.flatMap((id) => (id === USERS ? layout.traffic : (layout.cards.get(id) ?? [])));
  if (covered)
    return shotOfBoxes(boxes.length > 0 ? boxes : [...layout.cards.values()], zoomMax, settings, covered);
  if (boxes.length === 0) return whole;
  const shot = shotOfBoxes(boxes, zoomMax, settings);
  const gainMin = one.step.position && layout.arrangement === 'wide' ? LESSON_GAIN_MIN : GAIN_MIN;
  return shot.width * gainMin >= whole.width && !ids.includes(USERS) ? whole : shot;
}

export function cameraAt({ previous, current, progress }: StoryFrame, settings: ShotSettings): Rect {
  const [from, to] = [shotOf(previous, settings), shotOf(current, settings)];
  if (!current.passed?.length && !current.passedArea)
    return lerpRect(from, to, glide(progress, 0, CAMERA_SHARE));
  const following = lerpRect(
    from,
    shotOf({ ...current, area: current.passedArea ?? current.area }, settings, false),
    glide(progress, 0, FOLLOWING_SHARE.arrival),
  );
  return lerpRect(following, to, glide(progress, FOLLOWING_SHARE.evidence, 1));
}
