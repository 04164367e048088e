/** The overview of all clusters at the playhead, as a clip. */
import { useCallback, useMemo } from 'react';
import { ramp } from '../diagram/easing.ts';
import { useText } from '../kit/i18n.ts';
import { asLessonStep, progressAt } from '../narration/story-step.ts';
import { useAtPlayhead, useSession, useSessionState, useStoryStep } from '../session/hooks.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { subjectEnds } from '../widgets/subjects/subject-keys.ts';
import type { PlayedClip } from './clip-flow.tsx';
import { federationClipOf } from '../pictures/federation/drawing.ts';
import { overviewAt } from '../pictures/federation/overview.ts';
import { useAllClusters } from './use-all-clusters.ts';

/** A decision takes milliseconds, so Live plays it over this time. */
const LIVE_MOTION_IN_US = 3_000_000;
const NO_SUBJECTS: readonly string[] = [];

export function useFederationClip(hasButtons: boolean): PlayedClip {
  const t = useText();
  const { clusters } = useSession();
  const names = useSessionState((state) => state.clusters);
  const step = asLessonStep(useStoryStep());
  const { subjects = NO_SUBJECTS, standUs = 0 } = step ?? {};
  const read = useCallback(
    (trace: TraceWindow, us: number) =>
      overviewAt(trace, us, { names, world: clusters.world }, subjectEnds(subjects)),
    [names, clusters, subjects],
  );
  const now = useAllClusters(
    useCallback((trace: TraceWindow, us: number) => read(trace, Math.max(us, standUs)), [read, standUs]),
    'sometimes',
  );
  const isLive = useSessionState((state) => state.isLive && state.playing && !state.reducedMotion);
  const decidedUs = Math.max(0, ...now.placements.map(({ atUs }) => atUs));
  const isRecent = useAtPlayhead((_, us) => isLive && decidedUs > 0 && us < decidedUs + LIVE_MOTION_IN_US);
  // A lesson keeps the trails of its motion until the next step.
  const startUs = step?.atUs ?? (isRecent ? decidedUs - 1 : undefined);
  return useMemo(
    () => ({
      ...federationClipOf(
        { now, subjects, hasButtons, before: startUs === undefined ? now : read(clusters.trace, startUs) },
        t,
      ),
      progressAt: (us) =>
        step ? progressAt(step, us) : isRecent ? ramp(us, decidedUs, decidedUs + LIVE_MOTION_IN_US) : 1,
      occasion: `${step?.position.step}`,
    }),
    [now, subjects, hasButtons, startUs, read, clusters, t, step, isRecent, decidedUs],
  );
}
