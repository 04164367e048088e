/** One frame of the overview: what is there, how far its motion has got, and what is lit. */
import { useCallback, useMemo } from 'react';
import { clusterOf } from '../../../../protocol/cluster-id.ts';
import { ease, ramp } from '../../../diagram/easing.ts';
import { lerp, type Size } from '../../../diagram/geometry.ts';
import { progressAt, type StoryStep } from '../../../narration/story-step.ts';
import { opacityOf } from '../../../scene/shapes/component.tsx';
import {
  useAtPlayhead,
  useSession,
  useSessionState,
  useStoryStep,
  useStorySteps,
} from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { subjectEnds } from '../../../widgets/subjects/subject-keys.ts';
import { type Layout, layoutOf } from './layout.ts';
import { type Motion, motionOf, type Phase, phaseProgress } from './motion.ts';
import { type Federation, type Overview, overviewAt } from './overview.ts';
import { useAllClusters } from './use-all-clusters.ts';

/** A decision takes milliseconds, so Live plays it over this time. */
const LIVE_MOTION_IN_US = 2_400_000;

export interface Frame {
  readonly before: Overview;
  readonly now: Overview;
  readonly layout: Layout;
  readonly motion: Motion;
  /** The lesson step, if there is one. */
  readonly step: StoryStep | undefined;
  readonly subjects: readonly string[];
  readonly during: (phase: Phase) => number;
  /** Of something that these keys name or contain. It is dimmed if the step is about other things. */
  readonly opacity: (...keys: readonly string[]) => number;
  /** Of a cluster's frame and name, which are lit with anything in it. */
  readonly frameOpacity: (cluster: string) => number;
}

const NO_SUBJECTS: readonly string[] = [];
const subjectsOf = (step: StoryStep | undefined) => step?.subjects ?? NO_SUBJECTS;

function useLessonSteps(): readonly [current: StoryStep | undefined, previous: StoryStep | undefined] {
  const [steps, step] = [useStorySteps(), useStoryStep()];
  return step?.position === undefined ? [undefined, undefined] : [step, steps[steps.indexOf(step) - 1]];
}

export function useFrame(federation: Federation, canvas: Size): Frame {
  const { trace } = useSession().clusters;
  const [step, previous] = useLessonSteps();
  const [subjects, earlier] = [subjectsOf(step), subjectsOf(previous)];
  const holdUs = step?.standUs ?? 0;
  const now = useAllClusters(
    useCallback(
      (whole: TraceWindow, us: number) =>
        overviewAt(whole, Math.max(us, holdUs), federation, subjectEnds(subjects)),
      [holdUs, federation, subjects],
    ),
    'sometimes',
  );
  const isLive = useSessionState((state) => state.pace === 'live' && state.playing && !state.reducedMotion);
  const decidedUs = Math.max(0, ...now.placements.map(({ atUs }) => atUs));
  const progress = useAtPlayhead((_, us) => {
    if (step !== undefined) return progressAt(step, us);
    return isLive && decidedUs > 0 ? ramp(us, decidedUs, decidedUs + LIVE_MOTION_IN_US) : 1;
  });
  // A lesson keeps the trails of its motion until the next step.
  const startUs = previous && step ? step.atUs : progress < 1 ? decidedUs - 1 : undefined;
  const start = useMemo(
    () => (startUs === undefined ? undefined : overviewAt(trace, startUs, federation, subjectEnds(earlier))),
    [trace, startUs, federation, earlier],
  );
  const before = start ?? now;
  const layout = useMemo(() => layoutOf(canvas, now), [canvas, now]);
  const motion = useMemo(() => motionOf(before, now, layout), [before, now, layout]);
  const opacityBy = (isLit: (subject: string) => boolean) => {
    const levelOf = (all: readonly string[]) => Number(all.length === 0 || all.some(isLit));
    return opacityOf(lerp(levelOf(earlier), levelOf(subjects), ease(progress, 0, 0.2)));
  };
  return {
    before,
    now,
    layout,
    motion,
    step,
    subjects,
    during: (phase) => phaseProgress(motion, phase, progress),
    opacity: (...keys) => opacityBy((subject) => keys.includes(subject)),
    frameOpacity: (cluster) =>
      opacityBy((subject) => subject.split('~').some((end) => end === cluster || clusterOf(end) === cluster)),
  };
}
