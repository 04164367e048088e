/** The Federation layer: Karmada above its members. The map folds into one of them. */
import { row } from '../../diagram/box.ts';
import type { Frame } from '../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  type Point,
  point,
  type Rect,
  rect,
  rowOf,
} from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold } from '../../shapes/basics.ts';
import type { Drawing } from '../../shapes/sketch.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import type { Canvas } from '../canvas-size.ts';
import { drawingFrameOf } from '../cluster/layout/form-places.ts';
import '../federation/texts.ts';
import { drawKarmada } from './federation-karmada.ts';
import { drawNeighbour } from './federation-neighbour.ts';
import { drawMember } from './federation-member.ts';
import {
  drawHalf,
  drawWire,
  isStageLit,
  numberBox,
  PATH_COLOUR,
  type Scene,
  TRAVEL,
} from './federation-parts.ts';
import type { FederationPose, MemberPose } from './federation-pose.ts';
import { DIM_INK } from './look.ts';
import './texts.ts';

const WIDE_MIN = { width: 1180, height: 456 };
const NARROW_MIN = { width: 360, height: 524 };
const HEIGHT_MAX = 620;
const LANE_HEIGHT = 42;
const OPEN_SHARE = 1.9;
const ZONE_GAP = 10;

/** In push mode, a Work stays in Karmada. What travels is the object that it describes. */
function drawPush(
  scene: Scene,
  { name: member, deployed = 0 }: MemberPose,
  manager: Rect,
  laneY: number,
  end: readonly Point[],
): void {
  const { sketch, template, colour, latest, t } = scene;
  const [from, x] = [centreOf(manager).x, end[0]?.x ?? 0];
  const points = [point(from, bottomOf(manager)), point(from, laneY), point(x, laneY), ...end];
  const stage = latest === 'join' ? latest : 'propagate';
  drawWire(scene, `push ${member}`, stage, points);
  if (latest === 'propagate')
    sketch.send(
      row({ id: `cargo ${member}`, width: 30, height: 23, paint: recordPaint({ colour }) }),
      points,
      TRAVEL,
    );
  const number = numberBox(scene, stage);
  // One label is enough, on the line of the middle member, which is near its sender.
  const isLabelled = sketch.isNarrow || member === scene.members[Math.floor(scene.members.length / 2)]?.name;
  if (!scene.reached.includes(stage) || !isLabelled) return;
  const code = `map.federation.${stage}${sketch.isNarrow ? '.short' : latest === stage ? '' : '.past'}`;
  const ink = isStageLit(scene, stage) ? PATH_COLOUR : DIM_INK;
  const text = t.say({ code, params: { kind: template.kind, n: deployed } });
  const at = point(x + (sketch.isNarrow ? -7 : 10), laneY + 17);
  const label = row({ gap: 4 }, number, bold(text, sketch.isNarrow ? 13 : 15, ink));
  sketch.label(`create ${member}`, label, at, [Number(sketch.isNarrow), 0.5]);
}

/** The open member is wider than the folded ones. */
function zonesOf({ members }: FederationPose, { x, y, width, height }: Rect): readonly Rect[] {
  const shares = members.map(({ isOwn }) => (isOwn ? OPEN_SHARE : 1));
  const unit = (width + ZONE_GAP) / shares.reduce((sum, share) => sum + share, 0);
  const leftOf = (i: number) => x + unit * shares.slice(0, i).reduce((sum, share) => sum + share, 0);
  return shares.map((share, i) => rect(leftOf(i), y, unit * share - ZONE_GAP, height));
}

const drawingOf =
  (pose: FederationPose, t: Translate): Drawing =>
  (sketch) => {
    const [scene, { area, isNarrow }] = [{ ...pose, sketch, t }, sketch];
    const least = isNarrow ? NARROW_MIN : WIDE_MIN;
    const [width, height] = [Math.max(least.width, area.width), clamp(area.height, least.height, HEIGHT_MAX)];
    const whole = (height - LANE_HEIGHT) * (isNarrow ? 0.52 : 0.5);
    const karmada = rect(area.x, area.y, width, whole);
    const manager = drawHalf(scene, pose.latest === 'run', () => drawKarmada(scene, karmada));
    const isIdle = ['template', 'divide', 'work'].includes(pose.latest ?? '');
    const below = rect(area.x, bottomOf(karmada) + LANE_HEIGHT, width, height - karmada.height - LANE_HEIGHT);
    const zones = isNarrow ? rowOf(below, pose.members.length, 5) : zonesOf(pose, below);
    for (const [i, member] of pose.members.entries()) {
      const draw = isNarrow || member.isOwn ? drawMember : drawNeighbour;
      const end = drawHalf(scene, isIdle, () => draw(scene, member, zones[i] as Rect));
      drawPush(scene, member, manager, bottomOf(karmada) + 9, end);
    }
  };

export function federationFrameOf(pose: FederationPose, canvas: Canvas, t: Translate): Frame {
  const frame = drawingFrameOf(drawingOf(pose, t), canvas);
  const own = pose.members.find(({ isOwn }) => isOwn)?.name;
  return { ...frame, zoom: { level: 0, place: frame.items.find(({ id }) => id === `${own} zone`)?.rect } };
}
