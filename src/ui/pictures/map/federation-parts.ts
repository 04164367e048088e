/** What Karmada's half of the Federation layer and its members share. */
import { type Box, type BoxOptions, type Child, row } from '../../diagram/box.ts';
import type { Wire } from '../../diagram/frame.ts';
import type { Point } from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import { icon, INK, surface } from '../../shapes/basics.ts';
import type { IconName } from '../../shapes/icons.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import type { FederationPose, FederationStage } from './federation-pose.ts';
import { badge, DIM_FILL, DIM_INK, DIM_LINE, HUB, ON_HUB, PAPER, plain, PURPOSES, strong } from './look.ts';

export interface Scene extends FederationPose {
  readonly sketch: Sketch;
  readonly t: Translate;
}

export const PATH_COLOUR = PURPOSES.api.colour;
/** The parts of a stage's motion: a request, and then what the API server does with it. */
export const TRAVEL = [0.2, 0.6] as const;
export const FOLLOW_UP = [0.6, 0.8] as const;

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
  const [isReached, isLatest] = [scene.reached.includes(stage), stage === scene.latest];
  if (!isReached || isLatest) scene.sketch.wire(id, points, { ...own, colour: DIM_LINE });
  if (!isReached) return;
  const lit = { ...own, colour: PATH_COLOUR, width: scene.sketch.isNarrow ? 3 : 4 };
  scene.sketch.wire(`${id} lit`, points, isLatest ? { ...lit, span } : lit);
}

export const numberBox = ({ reached, sketch }: Scene, stage: FederationStage): Child =>
  reached.includes(stage) && badge(String(reached.indexOf(stage) + 1), sketch.isNarrow ? 19 : 25);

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
