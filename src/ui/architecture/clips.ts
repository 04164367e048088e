/** The pictures of a storyline's steps. */
import type { Direction } from '../narration/direction.ts';
import { cachedLayout, type Clip, clipBetween, type Layout } from '../pictures/clip.ts';
import type { Translate } from '../kit/i18n.ts';
import { federationClipOf } from '../pictures/federation/drawing.ts';
import { type Federation, overviewAt } from '../pictures/federation/overview.ts';
import { type Run, stillFrameOf } from '../pictures/cluster/still-frame.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { architectureFrameOf } from './pose/frame.ts';
import type { ArchitecturePose } from './pose/pose.ts';
import type { Step } from './storylines/step.ts';

export const architectureLayoutOf = (pose: ArchitecturePose, t: Translate): Layout =>
  cachedLayout((canvas) => architectureFrameOf(pose, canvas, t));

export const formLayoutOf = (run: Run, direction: Direction, t: Translate): Layout =>
  cachedLayout((canvas) => stillFrameOf(run, direction, canvas, t));

/** A step that has a form plays in it. The first opens from the architecture. */
export function formClipOf(
  run: Run,
  steps: readonly Step[],
  index: number,
  opening: Layout,
  t: Translate,
): Clip | undefined {
  // All steps are read after the last, and each holds back what it has not reached.
  const us = Math.min(run.us, Math.max(...steps.map(({ dueAtUs }) => dueAtUs)) + 1);
  const [from, to] = [steps[index - 1], steps[index]].map(
    (step) => step?.form && formLayoutOf({ ...run, us }, step.form, t),
  );
  return to && clipBetween(from ?? opening, to);
}

export function federationStepClipOf(
  trace: TraceWindow,
  us: number,
  federation: Federation,
  steps: readonly Step[],
  index: number,
  t: Translate,
): Clip {
  const heldUsOf = (i: number) => (i < 0 ? (steps[0]?.atUs ?? us) : Math.min(us, steps[i]?.heldUs ?? us));
  // After the last step, all trails are shown together.
  const overviewOf = (i: number) => overviewAt(trace, heldUsOf(i), federation, []);
  const [before, now] = [overviewOf(index < steps.length ? index - 1 : -1), overviewOf(index)];
  const [karmada = '', ...members] = federation.names;
  const actors = {
    divide: [`${karmada}:karmada-scheduler`],
    propagate: [`${karmada}:karmada-controller-manager`],
    run: members.map((name) => `${name}:kube-scheduler`),
  };
  const subjects = Object.entries(actors).find(([id]) => id === steps[index]?.id)?.[1] ?? [];
  return federationClipOf(
    { now, before, subjects, hasButtons: false, firstTrail: index < steps.length ? index : 1 },
    t,
  );
}
