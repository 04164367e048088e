import { memoizeByIdentity } from '../base/collections/memo.ts';
import type { DiagnosedSnapshot } from '../diagnosis/rule.ts';
import type { Condition, KubeObject } from '../kube/json/value.ts';
import { parseTimeUs } from '../kube/notation/time.ts';
import type { ObjectIndex } from '../kube/relations/object-index.ts';
import type { Pod } from '../kube/types/pod.ts';
import { DEFAULT_SCHEDULER } from '../protocol/scheduler-names.ts';
import type { Text } from '../protocol/text.ts';
import { type SchedulingCluster, schedulingClusterOf } from '../scheduling/cluster.ts';
import type { PodInfo } from '../scheduling/framework/pod-info.ts';
import { defaultProfile, type Profile } from '../scheduling/framework/profile.ts';
import { SNAPSHOT_RULES } from './rules.ts';
import { text } from './texts.ts';
import { gapsIn, withoutUnknownVolumes } from './unknowns.ts';

/** The objects of a real cluster, ready for the scheduler and the diagnosis. */
export interface ClusterSnapshot extends DiagnosedSnapshot {
  readonly cluster: SchedulingCluster;
  readonly gaps: readonly Text[];
  readonly ignoredKinds: readonly string[];
}

/** A remedy's trial asks about a copy without a status, so the stored Pod decides which volumes are known. */
function profileWithin(objects: ObjectIndex): Profile {
  const known = memoizeByIdentity((info: PodInfo): PodInfo => {
    const { status } = objects.get<Pod>(`pods/${info.key}`) ?? info.pod;
    return { ...info, pod: withoutUnknownVolumes(objects, { ...info.pod, status }) };
  });
  return {
    ...defaultProfile,
    filters: defaultProfile.filters.map((plugin) =>
      plugin.name.includes('Volume')
        ? { ...plugin, prepare: (pod, snapshot) => plugin.prepare(known(pod), snapshot) }
        : plugin,
    ),
  };
}

function timesIn({ metadata, status, lastTimestamp }: KubeObject): readonly unknown[] {
  const { conditions = [] } = (status ?? {}) as { conditions?: readonly Condition[] };
  return [
    metadata.creationTimestamp,
    lastTimestamp,
    ...conditions.map((one) => one.lastHeartbeatTime ?? one.lastTransitionTime),
  ];
}

/** A dump does not say when it was taken, so its latest timestamp stands in. */
function latestTimeIn({ all }: ObjectIndex): string {
  let latest = '';
  for (const { object } of all)
    for (const time of timesIn(object))
      if (typeof time === 'string' && time > latest && parseTimeUs(time) !== undefined) latest = time;
  return latest;
}

export function clusterSnapshotOf(
  objects: ObjectIndex,
  ignoredKinds: readonly string[] = [],
  isTruncated = false,
): ClusterSnapshot {
  const profile = profileWithin(objects);
  // Nothing says that another scheduler is not running, so its Pods get the default filters and a note.
  const names = objects.list<Pod>('pods').flatMap(({ object }) => object.spec.schedulerName ?? []);
  const profiles = new Map([DEFAULT_SCHEDULER, ...names].map((name) => [name, profile]));
  return {
    objects,
    ignoredKinds,
    unixUs: parseTimeUs(latestTimeIn(objects)) ?? 0,
    cluster: schedulingClusterOf(objects, { profiles, isReal: true }),
    rules: SNAPSHOT_RULES,
    gaps: [...(isTruncated ? [text('snapshot.gap.truncated')] : []), ...gapsIn(objects)],
  };
}
