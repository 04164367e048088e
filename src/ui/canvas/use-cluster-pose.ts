/** The whole cluster's pose at the playhead. */

import { useMemo } from 'react';
import { jsonEqual } from '../../kube/json/value.ts';
import { storyStepAt } from '../narration/story-step.ts';
import { useAtPlayhead, useSession, useSessionState } from '../session/hooks.ts';
import type { Session } from '../session/session.ts';
import type { ClusterPose } from '../shapes/poses/cluster-pose.ts';

/** While time runs, the pose is read this often. A large cluster takes longer to read. */
const INTERVAL_IN_MS = { small: 100, large: 600, perPod: 0.5 } as const;
const SMALL_COUNT_MAX = 100;

const intervalInMsFor = (count: number): number =>
  count > SMALL_COUNT_MAX
    ? Math.max(INTERVAL_IN_MS.large, count * INTERVAL_IN_MS.perPod)
    : INTERVAL_IN_MS.small;

/** Returns the same pose until it changes. */
function poseSource(
  session: Session,
  read: (us: number) => ClusterPose,
  isThrottled: boolean,
): () => ClusterPose {
  const { trace, playhead } = session;
  let known:
    | { pose: ClusterPose; us: number; version: number; untilMs: number; isRunning: boolean }
    | undefined;
  return () => {
    const [{ us }, { version }] = [playhead, trace];
    // The playhead rests at a step's hold even while it plays.
    const isRunning =
      (playhead.playing || playhead.isInMotion) && us !== storyStepAt(session.storySteps, us)?.standUs;
    if (known?.isRunning === isRunning) {
      const isRecent = isThrottled && isRunning && performance.now() < known.untilMs;
      if (isRecent || (known.us === us && known.version === version)) return known.pose;
    }
    const pose = read(us);
    const count = pose.nodes.reduce((sum, { pods }) => sum + 2 + pods.length, pose.scheduler.queue.length);
    const untilMs = performance.now() + intervalInMsFor(count);
    known = {
      pose: known && jsonEqual(known.pose, pose) ? known.pose : pose,
      us,
      version,
      untilMs,
      isRunning,
    };
    return known.pose;
  };
}

/** Undefined without a reader. An export reads every instant, because it runs faster than the clock. */
export function useClusterPose(
  read: ((us: number) => ClusterPose) | undefined,
  isStill: boolean,
): ClusterPose | undefined {
  const session = useSession();
  const source = useMemo(() => read && poseSource(session, read, !isStill), [session, read, isStill]);
  // Pausing does not move the playhead, but ends the throttling.
  useSessionState(({ playing }) => playing);
  return useAtPlayhead(() => source?.());
}
