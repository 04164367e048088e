/** Follows objects by UID, because a StatefulSet gives a new Pod the name of the one that it replaces. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { type Cited, deleted, stored } from '../../../protocol/evidence.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** Which object each key stands for. A key without a UID stands for its latest object. */
export type Uids = ReadonlyMap<string, string | undefined>;

export interface Version extends Cited {
  readonly object: KubeObject;
  /** It has been deleted, and this is its last version. */
  readonly isGone: boolean;
}

/** Undefined if the object has not been created yet. */
export function versionAt(
  trace: TraceWindow,
  key: string,
  us: number,
  uid: string | undefined,
): Version | undefined {
  const isMeant = (object: unknown): object is KubeObject =>
    Boolean(object) && (uid === undefined || (object as KubeObject).metadata.uid === uid);
  const current = trace.objectAt(key, us)?.object;
  if (isMeant(current)) return { object: current, isGone: false, evidence: stored(key, current) };
  const last = trace.objectHistory(key).findLast(({ atUs, object }) => atUs <= us && isMeant(object))?.object;
  return isMeant(last) ? { object: last, isGone: true, evidence: deleted(key, last) } : undefined;
}
