/** The snapshot as the scheduler sees it. */
import type { Pod } from '../../../kube/types/pod.ts';
import { BY_HAND_SCHEDULER } from '../../../protocol/scheduler-names.ts';
import { schedulingClusterOf, withoutPods } from '../../../scheduling/cluster.ts';
import { spareNodeOf } from '../../../scheduling/nodes.ts';
import { runningProfiles } from '../../../scheduling/running-profiles.ts';
import { perSnapshot } from '../../snapshot.ts';

export const currentCluster = perSnapshot(({ objects, trace, cluster = schedulingClusterOf(objects) }) => {
  if (trace === undefined) return cluster;
  const parts = trace.parts();
  const main = runningProfiles(
    parts.filter((part) => !part.startsWith('process/')),
    trace.viewStateOf,
  );
  // Looking for a scheduler in every container is slow in a large cluster.
  const isEnough = cluster.pending.every(
    ({ spec: { schedulerName = '' } }) => main.has(schedulerName) || schedulerName === BY_HAND_SCHEDULER,
  );
  const profiles = isEnough ? main : runningProfiles(parts, trace.viewStateOf);
  return { ...cluster, profiles, spareNode: spareNodeOf(objects, parts) };
});

/** Without terminating Pods: they leave soon, or as soon as their node works again. */
export const settledCluster = perSnapshot((snapshot) => {
  const pods = snapshot.objects.list<Pod>('pods').map(({ object }) => object);
  return withoutPods(
    currentCluster(snapshot),
    pods.filter(({ metadata }) => metadata.deletionTimestamp),
  );
});
