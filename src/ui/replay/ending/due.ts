/** Whether something is still due for an object that a story has touched. A kind without a rule is judged by its status. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { lookupTable } from '../../../base/lookup.ts';
import { type Condition, jsonEqual, type KubeObject } from '../../../kube/json/value.ts';
import { conditionOf } from '../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { Job } from '../../../kube/types/batch.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { fieldChanges } from '../../cluster-model/objects/field-changes.ts';
import { qualifyKind } from '../../cluster-model/objects/qualify-kind.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { isFileStale } from '../../story/motions/copies.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { isAhead, isMoving, lastWriteUs, type Moment, type Touched } from './moment.ts';
import { hasPodFailed, isPodDue } from './pod-due.ts';

/** `isBlocked`: one of the story's Pods has failed, which is why its owners make no progress. */
type Rule = (touched: Touched, moment: Moment, isBlocked: boolean) => boolean;

/** The kubelet syncs each Pod every 60 to 90 seconds. */
const POD_SYNC_IN_US = 92 * SECOND_IN_US;
/** With more retries than this, a Job's back-off outlasts the horizon. */
const JOB_RETRIES_MAX = 3;

const isWorkloadDue: Rule = ({ object }, moment, isBlocked) => {
  const { minReadySeconds } = object['spec'] as { readonly minReadySeconds?: number };
  const { glyph, word } = objectStatus(object) ?? {};
  return !isBlocked && glyph !== 'ready' && word !== 'Paused' && isMoving(moment, minReadySeconds);
};

const isJobDue: Rule = (touched, moment, isBlocked) => {
  const { spec, status: { active = 0, failed = 0 } = {} } = touched.object as Job;
  const { backoffLimit = 0, ttlSecondsAfterFinished = Number.POSITIVE_INFINITY } = spec;
  if (/^(?:Complete|Failed|Suspended)$/.test(objectStatus(touched.object)?.word ?? ''))
    return isAhead(moment, lastWriteUs(touched) + ttlSecondsAfterFinished * SECOND_IN_US);
  const givesUpSoon = backoffLimit <= JOB_RETRIES_MAX;
  return (active > 0 && !isBlocked) || (failed > 0 && givesUpSoon) || isMoving(moment);
};

const isFirstRunDue: Rule = ({ writes: [{ event, key }] }, moment) => {
  const wait = moment.trace
    .eventsBetween(event.atUs, event.atUs + SECOND_IN_US)
    .flatMap(({ reasons = [] }) => reasons)
    .findLast(({ reason }) => reason.subject === key);
  return isAhead(moment, wait?.reason.untilUs);
};

const isReadingDue: Rule = ({ object, writes: [first] }, moment) => {
  if (jsonEqual(object['status'], first.object['status'])) return isMoving(moment);
  const active = conditionOf(
    object['status'] as { readonly conditions?: readonly Condition[] },
    'ScalingActive',
  );
  // It reads no metric in a sync in which it applies its bounds.
  if (active === undefined) return isMoving(moment);
  const latest = moment.trace
    .eventsBetween(first.event.atUs, moment.us)
    .flatMap((event) => [...(event.reasons ?? []), ...(event.kind === 'hop' ? [event] : [])])
    .findLast(({ reason }) => reason?.subject === first.key);
  // metrics-server is there, but has not measured the Pods yet.
  return active.status === 'False' && latest?.reason?.params?.['stage'] === 'unmeasured';
};

/** The story shows a mounted file only if the change is its one write. */
const isSyncDue: Rule = ({ writes: [write] }, moment) =>
  moment.writes.length === 1 &&
  isAhead(moment, write.event.atUs + POD_SYNC_IN_US) &&
  isFileStale(moment.trace, write, moment.us);

/** Karmada's binding stands for its workload, whose status follows the Pods in the member clusters. */
const isTemplateDue: Rule = (touched, moment, isBlocked) => {
  const { ownerReferences: [owner] = [], namespace } = touched.object.metadata;
  const key = `${owner?.kind.toLowerCase()}s.apps/${namespace}/${owner?.name}`;
  const object = moment.trace.objectAt(key, moment.us)?.object as KubeObject | undefined;
  return object !== undefined && isWorkloadDue({ ...touched, object }, moment, isBlocked);
};

const isPending: Rule = ({ object }, moment) => objectStatus(object)?.glyph === 'pending' && isMoving(moment);

const RULES: Readonly<Record<string, Rule>> = lookupTable({
  Deployment: isWorkloadDue,
  ReplicaSet: isWorkloadDue,
  ReplicationController: isWorkloadDue,
  StatefulSet: isWorkloadDue,
  DaemonSet: isWorkloadDue,
  Job: isJobDue,
  CronJob: isFirstRunDue,
  HorizontalPodAutoscaler: isReadingDue,
  ConfigMap: isSyncDue,
  ResourceBinding: isTemplateDue,
});

/** A label or an annotation does not make the story responsible for what its object was doing anyway. */
const isMetadataOnly = ({ effect, before, after }: Write): boolean =>
  effect === 'update' && fieldChanges(before, after).every(({ path }) => path.startsWith('metadata.'));

function touchedAt({ trace, us, writes }: Moment): readonly Touched[] {
  return [...groupBy(writes, ({ key }) => key)].flatMap(([key, [first, ...rest]]) => {
    const object = trace.objectAt(key, us)?.object as KubeObject | undefined;
    if (object === undefined || first === undefined) return [];
    const own = [first, ...rest] as const;
    return own.every(isMetadataOnly) ? [] : { object: qualifyKind(object), writes: own };
  });
}

const isPod = (touched: Touched): touched is Touched<Pod> => touched.object.kind === 'Pod';

/** The Pod garbage collector gets to the Pods of a deleted Node within 80 seconds. */
const hasAbandonedPods = ({ trace, us, writes }: Moment): boolean =>
  writes.some(
    ({ key, object: { kind, metadata } }) =>
      kind === 'Node' &&
      trace.objectAt(key, us) === undefined &&
      trace
        .objectsAt(us, 'pods/')
        .some(
          ({ object }) => (object as Pod).spec.nodeName === metadata.name && !isSystemObject(object as Pod),
        ),
  );

export function isAnythingDue(moment: Moment): boolean {
  if (hasAbandonedPods(moment)) return true;
  const all = touchedAt(moment);
  const isBlocked = all.some((touched) => isPod(touched) && hasPodFailed(touched));
  return all.some((touched) => {
    if (isPod(touched)) return isPodDue(touched, moment);
    const { kind, metadata } = touched.object;
    return metadata.deletionTimestamp
      ? isMoving(moment)
      : (RULES[kind] ?? isPending)(touched, moment, isBlocked);
  });
}
