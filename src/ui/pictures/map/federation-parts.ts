/** What Karmada's half of the Federation layer and its members share. */
import { type Box, type BoxOptions, type Child, row } from '../../diagram/box.ts';
import type { Item, Wire } from '../../diagram/frame.ts';
import type { Point } from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, icon, INK, surface } from '../../shapes/basics.ts';
import type { IconName } from '../../shapes/icons.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { slotSurface } from '../../shapes/things/record.ts';
import type { FederationPose, FederationStage } from './federation-pose.ts';
import {
  badge,
  DIM_FILL,
  DIM_INK,
  DIM_LINE,
  HUB,
  ON_HUB,
  PAPER,
  plain,
  PURPOSES,
  strong,
  ZONE,
} from './look.ts';

export interface Scene extends FederationPose {
  readonly sketch: Sketch;
  readonly t: Translate;
}

const SLOTS_MAX = 8;

export const PATH_COLOUR = PURPOSES.api.colour;
/** The parts of a stage's motion: a request, and then what the API server does with it. */
export const TRAVEL = [0.2, 0.6] as const;
export const FOLLOW_UP = [0.6, 0.8] as const;

/** The stages that stay lit at a later stop. At any other, all that are reached do. */
const KEPT_LIT: Partial<Readonly<Record<FederationStage, readonly FederationStage[]>>> = {
  propagate: ['work', 'propagate'],
  run: ['run'],
};

export const isStageLit = ({ reached, latest }: Scene, stage: FederationStage): boolean =>
  ((latest && KEPT_LIT[latest]) ?? reached).includes(stage);

function dimmed(item: Item): Item {
  const { paint } = item;
  if (paint?.kind === 'text' || paint?.kind === 'icon')
    return { ...item, paint: { ...paint, colour: DIM_INK } };
  if (paint === undefined || !('fill' in paint) || paint.fill === ZONE || paint.fill === 'none') return item;
  return { ...item, paint: { ...paint, fill: DIM_FILL, stroke: DIM_LINE, strokeWidth: 1.4 } };
}

/** The half that a stop is not about keeps its names and loses its colours, as on the map. */
export function drawHalf<Result>({ sketch: { items } }: Scene, isDim: boolean, draw: () => Result): Result {
  const [from, result] = [items.length, draw()];
  if (isDim) items.push(...items.splice(from).map(dimmed));
  return result;
}

/** What the latest stage creates appears when its line arrives. */
export const cueOf = ({ latest }: Scene, stage: FederationStage): BoxOptions =>
  stage === latest ? { cue: stage === 'propagate' || stage === 'run' ? FOLLOW_UP[1] : TRAVEL[1] } : {};

/** A line is dim until its stage is reached. */
export function drawWire(
  scene: Scene,
  id: string,
  stage: FederationStage,
  points: readonly Point[],
  { span = TRAVEL, ...look }: Partial<Wire> = {},
): void {
  const own = { width: 2.5, hasArrow: true, ...look };
  const [isReached, isLatest] = [isStageLit(scene, stage), stage === scene.latest];
  if (!isReached || isLatest) scene.sketch.wire(id, points, { ...own, colour: DIM_LINE });
  if (!isReached) return;
  const lit = { ...own, colour: PATH_COLOUR, width: scene.sketch.isNarrow ? 3 : 4 };
  scene.sketch.wire(`${id} lit`, points, isLatest ? { ...lit, span } : lit);
}

/** One small sheet for each replica, and their count. */
export function replicasBox({ colour, sketch: { isNarrow } }: Scene, count: number): Box {
  const slot = row({ width: 17, height: 21, paint: slotSurface(colour, true) });
  const slots = Array.from({ length: isNarrow || count > SLOTS_MAX ? 0 : count }, () => slot);
  return row(
    { gap: 3 },
    ...slots,
    slots.length > 0 && row({ width: 2 }),
    bold(slots.length > 0 ? String(count) : `×${count}`, isNarrow ? 15 : 20),
  );
}

export const numberBox = ({ reached, sketch }: Scene, stage: FederationStage): Child =>
  reached.indexOf(stage) > 0 && badge(String(reached.indexOf(stage)), sketch.isNarrow ? 19 : 25);

export const hubBox = (id: string, ...children: readonly Child[]): Box =>
  row({ id, gap: 6, padding: [0, 6], justify: 'centre', paint: surface(HUB, { radius: 12 }) }, ...children);

export const hubName = (name: string, width: number, size: number): Box => strong(name, width, size, ON_HUB);

interface Program {
  readonly id: string;
  readonly name: string;
  readonly symbol?: IconName | undefined;
  readonly isLit: boolean;
  readonly width: number;
  readonly size: number;
}

/** A component, with `foot` beside its name while it is lit. */
export function programBox({ id, name, symbol, isLit, width, size }: Program, foot?: Child): Box {
  const paint = surface(isLit ? PAPER : DIM_FILL, {
    radius: 10,
    stroke: isLit ? PATH_COLOUR : DIM_LINE,
    strokeWidth: isLit ? 2.5 : 1.4,
  });
  const room = width - (symbol ? 30 : 8);
  return row(
    { id, gap: 9, justify: 'centre', paint },
    row(
      { gap: 5 },
      symbol && icon(symbol, size, isLit ? PATH_COLOUR : DIM_INK),
      isLit ? strong(name, room, size, INK) : plain(name, room, DIM_INK, size),
    ),
    isLit && foot,
  );
}
