/** What Karmada's half of the Federation layer and its members share. */
import type { BoxOptions } from '../../diagram/box.ts';
import type { Point } from '../../diagram/geometry.ts';
import type { Board, Trail } from './board.ts';
import type { FederationPose, FederationStage } from './federation-pose.ts';
import { badge, DIM_LINE } from './look.ts';

export interface Scene extends FederationPose {
  readonly board: Board;
  /** The tour shows the members without the layer's stops. */
  readonly isTour: boolean;
}

/** The parts of a stage's motion: a watch event, a request, and what the API server does with it. */
export const SPANS = { watch: [0.15, 0.35], request: [0.38, 0.62], effect: [0.62, 0.8] } as const;

export const isReached = ({ reached }: Scene, stage: FederationStage): boolean => reached.includes(stage);

/** What the latest stage creates appears when its line arrives. The tour plays all stages in one motion. */
export function cueOf({ latest, isTour }: Scene, stage: FederationStage): BoxOptions {
  if (isTour) return { cue: stage === 'run' ? 0.9 : 0.84 };
  return stage === latest ? { cue: SPANS.effect[1] } : {};
}

/** A line is idle until its stage is reached, and is drawn during that stage's motion. */
export function drawLine(
  scene: Scene,
  id: string,
  stage: FederationStage,
  points: readonly Point[],
  { span = SPANS.request, isDotted = false, ...lit }: Trail,
): void {
  const [{ board }, isLatest] = [scene, stage === scene.latest];
  const isLit = isReached(scene, stage) && lit.evidence !== undefined;
  if (!isLit || isLatest) board.trail(id, points, { isDotted, colour: DIM_LINE, evidence: undefined });
  if (isLit)
    board.trail(`${id} lit`, points, {
      isDotted,
      width: board.pick(3.5, 2.5),
      ...lit,
      ...(isLatest && { span }),
    });
}

export function drawNumber(
  scene: Scene,
  id: string,
  stage: FederationStage,
  at: Point,
  options: BoxOptions = {},
): void {
  const [{ board }, number] = [scene, scene.reached.indexOf(stage)];
  if (number > 0 && !scene.isTour)
    board.label(`number ${id}`, { ...badge(String(number), board.pick(27, 19)), ...options }, at);
}
