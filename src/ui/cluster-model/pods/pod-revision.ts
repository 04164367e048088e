/** Which revision of its Deployment a Pod belongs to, so that a rollout can be seen. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { revisionOf } from '../../../kube/pods/rolling-update.ts';
import type { ReplicaSet } from '../../../kube/types/workload.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { PodView } from './pod-view.ts';

export interface PodRevision {
  readonly number: number;
  readonly isOld: boolean;
  /** Its first container's image; empty if all revisions have the same one. */
  readonly image: string;
}

const imageOf = (set: KubeObject): string =>
  (set as ReplicaSet).spec.template?.spec?.containers[0]?.image ?? '';
const ownerOf = ({ metadata }: KubeObject): string | undefined => metadata.ownerReferences?.[0]?.uid;

/** Null unless its Deployment has several revisions. */
export function podRevisionAt(trace: TraceWindow, us: number, { owner, app }: PodView): PodRevision | null {
  if (!owner.startsWith('ReplicaSet/')) return null;
  const prefix = `replicasets.apps/${app.namespace}/`;
  const own = trace.objectAt(owner.replace('ReplicaSet/', prefix), us)?.object as KubeObject | undefined;
  if (own === undefined || ownerOf(own) === undefined) return null;
  const sets = trace
    .objectsAt(us, prefix + app.name)
    .map(({ object }) => object as KubeObject)
    .filter((set) => ownerOf(set) === ownerOf(own));
  if (sets.length < 2) return null;
  return {
    number: revisionOf(own),
    isOld: sets.some((set) => revisionOf(set) > revisionOf(own)),
    image: sets.some((set) => imageOf(set) !== imageOf(own)) ? imageOf(own) : '',
  };
}
