/** The lesson steps that are close-ups, as in Replay: a part of a decision, and an image pull. */

import { keyOf } from '../../kube/json/value.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { Translate } from '../kit/i18n.ts';
import { schedulingCyclesOf } from '../narration/decision/cycles.ts';
import { shapeIdsOf } from '../narration/direction.ts';
import { asLessonStep, type StoryStep } from '../narration/story-step.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { StepCards } from '../cluster-model/steps/story-frame.ts';
import type { DecisionStage } from '../shapes/poses/close-up-pose.ts';
import { lazy } from '../../base/lazy.ts';
import type { Attempt, Followed } from './poses/motion.ts';
import { requestedPull } from './motions/runtime.ts';
import { attemptOf } from './motions/schedule.ts';
import { stagesOf } from './poses/decision.ts';
import { poseOf } from './poses/pose-of.ts';
import { motionPoseOf } from './lesson-motions.ts';
import { podLivesOf } from './writes/pod-lives.ts';
import { Snapshot } from '../cluster-model/objects/snapshot.ts';
import { isStageStep, type StageStep } from './stage-step.ts';

export interface PlayedDecision extends Attempt {
  readonly pod: Pod;
  /** The stages that the decision has, up to the last one that the step names. */
  readonly stages: readonly DecisionStage[];
}

/** The latest decision for a Pod among the subjects that has all the stages which the step names. */
export function playedDecisionOf(
  trace: TraceWindow,
  {
    subjects = [],
    schedulingStages: named = [],
    standUs,
  }: Pick<StoryStep, 'subjects' | 'schedulingStages' | 'standUs'>,
): PlayedDecision | undefined {
  if (named.length === 0) return undefined;
  const cycle = subjects
    .flatMap((key) => (key.startsWith('pods/') ? schedulingCyclesOf(trace, key) : []))
    .filter(
      ({ decision }) =>
        decision.startedAtUs <= standUs &&
        named.every((key) => stagesOf(decision).some((stage) => stage === key)),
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
    stages: all.slice(0, all.findLastIndex((stage) => named.includes(stage)) + 1),
  };
}

/** What a step follows, and the instant at which the rest of the cluster is drawn. */
type Subject = readonly [followed: Followed, us: number];

/** A decision continues from where the `previous` step left it. */
function decisionIn(
  trace: TraceWindow,
  step: StoryStep,
  previous: StoryStep | undefined,
): Subject | undefined {
  const played = playedDecisionOf(trace, step);
  if (played === undefined) return undefined;
  const { decision, pod, stages } = played;
  const before = previous && playedDecisionOf(trace, previous);
  const plays = stages.slice(
    before?.decision.startedAtUs === decision.startedAtUs
      ? Math.min(before.stages.length, stages.length - 1)
      : 0,
  );
  return [{ pod, deciding: { ...played, plays } }, decision.startedAtUs];
}

/** The step waits for PullImage, and points at nothing but the two ends of that call. */
function pullIn(trace: TraceWindow, step: StoryStep, t: Translate): Subject | undefined {
  const [call, subjects] = [trace.hopById(step.event), shapeIdsOf(step)];
  if (call?.verb !== 'PullImage' || !call.from.startsWith('kubelet/') || !subjects.includes(call.to))
    return undefined;
  const own = [call.from, call.to, call.subject, `${call.from}~${call.to}`];
  const life = podLivesOf(trace, call.subject).find(({ hops }) => hops.includes(call));
  return life && subjects.every((key) => own.includes(key))
    ? [{ pod: life.pod, runtime: requestedPull(life, call, t) }, call.atUs]
    : undefined;
}

/** The step with its poses, if it has any. */
export function stagedStep(
  trace: TraceWindow,
  t: Translate,
  focus: StepCards | undefined,
  previous?: StoryStep,
): StageStep | undefined {
  if (focus === undefined || asLessonStep(focus.step)?.asksForCard) return undefined;
  const { step } = focus;
  if (isStageStep(step)) return step;
  const played = motionPoseOf(trace, step, t);
  if (played) return { ...step, pose: played, poseBefore: played, opening: () => undefined };
  const [followed, us = 0] = decisionIn(trace, step, previous) ?? pullIn(trace, step, t) ?? [];
  if (followed === undefined) return undefined;
  const pose = lazy(() =>
    poseOf(
      new Snapshot(trace, us, [], new Set()),
      { subjects: [`pods/${keyOf(followed.pod)}`], followed },
      t,
    ),
  );
  return { ...step, pose, poseBefore: pose, opening: () => undefined };
}
