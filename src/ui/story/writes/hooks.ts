/** Helm's hooks, which prepare or follow up a release but are not part of it. */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';

export const isHook = ({ metadata }: KubeObject): boolean =>
  metadata.annotations?.['helm.sh/hook'] !== undefined;

/** The writes to hooks and their Pods. Empty unless all have succeeded and the command writes other objects too. */
export function succeededHooksOf(writes: readonly Write[]): readonly Write[] {
  const uids = new Set(
    writes.flatMap(({ isOwn, object }) => (isOwn && isHook(object) ? object.metadata.uid : [])),
  );
  const hooks = writes.filter(({ object: { metadata } }) =>
    [metadata, ...(metadata.ownerReferences ?? [])].some(({ uid }) => uids.has(uid)),
  );
  const pods = new Map(
    hooks.flatMap(({ key, object }) => (object.kind === 'Pod' ? [[key, object as Pod]] : [])),
  );
  const hasOthers = writes.some((one) => one.isOwn && !hooks.includes(one) && !isReleaseSecretKey(one.key));
  return hasOthers && [...pods.values()].every(({ status }) => status?.phase === 'Succeeded') ? hooks : [];
}
