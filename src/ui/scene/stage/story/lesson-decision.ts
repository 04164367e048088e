/** A lesson step with a `scheduling:` subject plays that part of a decision, as Replay does. */

import { lazy } from '../lazy.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { schedulingCyclesOf } from '../../../narration/decision/cycles.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import type { StepCards } from '../../cluster/model/story-frame.ts';
import { type DecisionStage, decisionSubject } from '../close-up-pose.ts';
import type { Attempt } from '../motions/motion.ts';
import { attemptOf } from '../motions/schedule.ts';
import { stagesOf } from '../views/decision.ts';
import { poseOf } from '../views/pose-of.ts';
import { Snapshot } from './snapshot.ts';
import { isStageStep, type StageStep } from './stage-step.ts';

export interface PlayedDecision extends Attempt {
  readonly pod: Pod;
  /** The stages that the decision has, up to the last one that the step names. */
  readonly stages: readonly DecisionStage[];
}

/** The latest decision for a Pod among the subjects that has all the stages which the step names. */
export function playedDecisionOf(
  trace: TraceWindow,
  { subjects = [], standUs }: Pick<StoryStep, 'subjects' | 'standUs'>,
): PlayedDecision | undefined {
  const named = subjects.filter((key) => key.startsWith('scheduling:'));
  if (named.length === 0) return undefined;
  const cycle = subjects
    .flatMap((key) => (key.startsWith('pods/') ? schedulingCyclesOf(trace, key) : []))
    .filter(
      ({ decision }) =>
        decision.startedAtUs <= standUs &&
        named.every((key) => stagesOf(decision).map(decisionSubject).includes(key)),
    )
    .sort((a, b) => a.decision.startedAtUs - b.decision.startedAtUs)
    .at(-1);
  const pod =
    cycle &&
    (trace.objectAt(`pods/${cycle.decision.pod}`, cycle.decision.startedAtUs)?.object as Pod | undefined);
  if (!cycle || !pod) return undefined;
  const all = stagesOf(cycle.decision);
  return {
    ...attemptOf(trace, cycle),
    pod,
    stages: all.slice(0, all.findLastIndex((stage) => named.includes(decisionSubject(stage))) + 1),
  };
}

/** The step with its poses, if it has any. A decision continues from where the `previous` step left it. */
export function stagedStep(
  trace: TraceWindow,
  t: Translate,
  focus: StepCards | undefined,
  previous?: StoryStep,
): StageStep | undefined {
  if (focus === undefined || focus.topic || focus.step.asksForCard) return undefined;
  const { step } = focus;
  if (isStageStep(step)) return step;
  const played = playedDecisionOf(trace, step);
  if (played === undefined) return undefined;
  const { decision, pod, stages } = played;
  const before = previous && playedDecisionOf(trace, previous);
  const plays = stages.slice(
    before?.decision.startedAtUs === decision.startedAtUs
      ? Math.min(before.stages.length, stages.length - 1)
      : 0,
  );
  const pose = lazy(() =>
    poseOf(
      new Snapshot(trace, decision.startedAtUs, [], new Set()),
      { subjects: [`pods/${decision.pod}`], followed: { pod, deciding: { ...played, plays } } },
      t,
    ),
  );
  return { ...step, pose, poseBefore: pose, opening: () => undefined };
}
