/** A Deployment's Pods after each change since it was last updated or scaled. */
import { jsonEqual, type KubeObject } from '../../../../kube/json/value.ts';
import { isPodActive, isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import { isRollingUpdate } from '../../../../kube/pods/rolling-update.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Deployment } from '../../../../kube/types/workload.ts';
import type { StackedPod } from '../../../shapes/poses/pose.ts';
import { stackOf } from '../../../story/motions/rollout.ts';
import { imageOf } from '../../../story/poses/fields.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import type { Reading } from './declaration.ts';

export interface Column {
  /** Of the first and the last change that it shows. */
  readonly firstAtUs: number;
  readonly atUs: number;
  /** Set if no Pod is ready: since when. */
  readonly downSinceUs?: number | undefined;
  readonly pods: readonly StackedPod[];
  readonly keys: readonly string[];
  /** Of its first Pod. */
  readonly image: string;
}

export const isReady = ({ state }: StackedPod): boolean => state === 'ready';

/** Undefined if the field still has its first value. */
export function changedAtUs({ trace, key, us }: Reading, field: 'template' | 'replicas'): number | undefined {
  const fieldOf = (object: unknown): unknown => (object as Deployment | null | undefined)?.spec[field];
  return trace
    .objectHistory(key)
    .findLast(
      ({ atUs, object }, i, all) =>
        atUs <= us && all[i - 1]?.object && !jsonEqual(fieldOf(object), fieldOf(all[i - 1]?.object)),
    )?.atUs;
}

/** A write that only changes a Pod's version gets no column. */
const looksOf = ({ pods }: Column) =>
  pods.map(({ state, isOutdated, label }) => ({ state, isOutdated, label }));

/** Changes of the same kind share a column. */
export function columnsOf(reading: Reading, deployment: Deployment, fromUs: number): readonly Column[] {
  const { trace, us, cluster, t } = reading;
  const sets = new Set(cluster.dependentsOf(deployment).map(({ object }) => object.metadata.uid));
  const isOwn = (pod: unknown) =>
    (pod as KubeObject | null)?.metadata.ownerReferences?.some(({ uid }) => sets.has(uid)) === true;
  const pods = new Map(
    trace
      .objectsAt(fromUs, `pods/${deployment.metadata.namespace}/`)
      .flatMap(({ key, object }) => (isOwn(object) ? [[key, object as Pod] as const] : [])),
  );
  // A rolling update does not count the Pods that are stopping, but Recreate waits for them.
  const isCounted = isRollingUpdate(deployment) ? isPodActive : (pod: Pod) => !isPodTerminal(pod);
  const columnAt = (atUs: number): Column => {
    const counted = new Map([...pods].filter(([, pod]) => isCounted(pod)));
    const own = [...counted.values()];
    return {
      atUs,
      firstAtUs: atUs,
      keys: [...counted.keys()],
      image: (own[0] && imageOf(own[0])) ?? '',
      pods: stackOf(deployment, own, cluster, t, 'image').map((pod) =>
        pod.state === 'terminating' ? { ...pod, label: t('form.rollout.stopping') } : pod,
      ),
    };
  };
  const columns = [columnAt(fromUs)];
  const writes = trace.objectWrites.slice(trace.objectEpoch(fromUs), trace.objectEpoch(us));
  let lastTurn = Number.NaN;
  for (const { key, object, atUs } of writes) {
    if (!key.startsWith('pods/') || !(pods.has(key) || isOwn(object))) continue;
    if (object) pods.set(key, object as Pod);
    else pods.delete(key);
    const [before, now] = [columns.at(-1) as Column, columnAt(atUs)];
    if (jsonEqual(looksOf(before), looksOf(now))) continue;
    const turn = Math.sign(now.pods.length - before.pods.length);
    const [wasUp, isUp] = [before.pods.some(isReady), now.pods.some(isReady)];
    const downSinceUs = isUp ? undefined : wasUp ? atUs : before.downSinceUs;
    // The column that shows an outage stays when the first Pod gets ready.
    const merged = turn === lastTurn && (wasUp || !isUp) ? columns.pop() : undefined;
    columns.push({ ...now, firstAtUs: merged?.firstAtUs ?? atUs, downSinceUs });
    lastTurn = turn;
  }
  return columns;
}

/** Empty unless the rollout has left the Deployment without a ready Pod. */
export function outageOf({ t }: Reading, columns: readonly Column[]): string {
  const index = columns.findLastIndex(({ downSinceUs }) => downSinceUs !== undefined);
  const [sinceUs, untilUs] = [columns[index]?.downSinceUs, columns[index + 1]?.firstAtUs];
  if (sinceUs === undefined) return '';
  if (untilUs === undefined) return t('form.rollout.down');
  return t('form.rollout.wasDown', { seconds: ((untilUs - sinceUs) / SECOND_IN_US).toFixed(1) });
}
