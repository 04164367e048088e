/** Where the picture shows the followed line: 0 is the container's output and 5 the search. */
import { glide } from '../../../diagram/easing.ts';
import type { PlayedStep } from '../../../xray/frame/picture.tsx';
import type { LineJourney } from './line-model.ts';

/**
 * A lesson step moves the line through the stages that it names, but never further than the line has got.
 * A step that continues another one sets out from the stage before them.
 */
export function linePositionOf({ positions }: LineJourney, step?: PlayedStep, isContinued = false): number {
  const furthest = Math.max(0, Object.values(positions).indexOf('here'));
  if (step === undefined) return furthest;
  const named = Object.keys(positions).flatMap((stage, i) => (step.subjects.includes(stage) ? [i] : []));
  const to = Math.min(furthest, named.at(-1) ?? furthest);
  const from = Math.max(0, Math.min((named[0] ?? 0) - Number(isContinued), to - 1));
  return from + (to - from) * glide(step.progress, 0.12, 0.95);
}
