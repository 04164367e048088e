/** What a fault's story needs to know about a Pod. */
import { controllerOf } from '../../../kube/api/owner-references.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { conditionOf, isPodReady, isRejected } from '../../../kube/pods/pod-status.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import type { Focus } from './incident.ts';

/** A Pod that was failing anyway is beside the point. */
export function wasSound({ trace, action }: Pick<Focus, 'trace' | 'action'>, key: string): boolean {
  const pod = trace.objectAt(key, action.atUs - 1)?.object as Pod | undefined;
  const hasCrashed = pod?.status?.containerStatuses?.some(
    ({ lastState }) => lastState?.terminated?.reason === 'Error',
  );
  return pod === undefined || (podStateOf(pod) !== 'failing' && (isPodReady(pod) || hasCrashed !== true));
}

/** It was created after the action, possibly under the name of an older one. */
export const isNewPod = (
  { trace, action }: Pick<Focus, 'trace' | 'action'>,
  key: string,
  pod: Pod,
): boolean =>
  (trace.objectAt(key, action.atUs)?.object as Pod | undefined)?.metadata.uid !== pod.metadata.uid;

const createdUsOf = (trace: TraceWindow, key: string, pod: Pod): number =>
  trace.objectHistory(key).find(({ object }) => (object as Pod | null)?.metadata.uid === pod.metadata.uid)
    ?.atUs ?? 0;

interface PodChange {
  readonly key: string;
  readonly atUs: number;
  readonly after: Pod | undefined;
}

/** For each lost Pod, a new one of its owner. Other commands may have added more in the meantime. */
export function replacementsOf<Change extends PodChange>(
  { trace }: Pick<Focus, 'trace'>,
  lost: readonly (PodChange & { readonly before: Pod | undefined })[],
  candidates: readonly Change[],
): readonly Change[] {
  const open = lost.toSorted((a, b) => a.atUs - b.atUs);
  const seen = new Set<string | undefined>();
  return candidates.filter(({ key, after }) => {
    const owner = after && controllerOf(after)?.uid;
    if (after === undefined || owner === undefined || seen.has(after.metadata.uid)) return false;
    seen.add(after.metadata.uid);
    const createdUs = createdUsOf(trace, key, after);
    const index = open.findLastIndex(
      ({ before, atUs }) => before && controllerOf(before)?.uid === owner && atUs <= createdUs,
    );
    return index >= 0 && open.splice(index, 1).length > 0;
  });
}

/** The taint eviction controller has deleted it, and not a command. */
export const isTaintEvicted = (pod: Pod | undefined): boolean =>
  pod?.metadata.deletionTimestamp !== undefined &&
  conditionOf(pod.status, 'DisruptionTarget')?.reason === 'DeletionByTaintManager';

export const restartsOf = (pod: Pod | undefined): number =>
  (pod?.status?.containerStatuses ?? []).reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);

export const neverRuns = (
  trace: TraceWindow,
  { key, object }: { readonly key: string; readonly object: Pod },
): boolean =>
  trace.objectHistory(key).some((version) => {
    const pod = (version.object ?? undefined) as Pod | undefined;
    return isRejected(pod) && pod?.metadata.uid === object.metadata.uid;
  });

/** Without the template's hash, but with the suffix that tells a Pod from its replacement. */
export const podNameOf = (pod: KubeObject): string =>
  pod.metadata.generateName
    ? shortName(pod.metadata.name ?? '', appOf(pod).name.length + '-…xxxxx'.length)
    : (pod.metadata.name ?? '');
