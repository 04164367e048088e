/** The user's PersistentVolumes on the nodes, and the Pods that mount them. */
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { PersistentVolume } from '../../../kube/types/storage.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

export interface SceneVolume {
  /** The keys of the volume and, if it has one, of its claim. */
  readonly keys: readonly string[];
  /** That of its claim, because a provisioned volume's own name is a UID. */
  readonly name: string;
  readonly size: string;
  readonly phase: string;
  readonly node: string;
  /** The keys of the Pods on that node that mount it. */
  readonly pods: readonly string[];
}

const HOSTNAME = 'kubernetes.io/hostname';

export const claimNameOf = (volume: object): string | undefined =>
  (volume as { readonly persistentVolumeClaim?: { readonly claimName?: string } }).persistentVolumeClaim
    ?.claimName;

export function pinnedNodeOf({ spec }: PersistentVolume): string | undefined {
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const values = terms.flatMap(({ matchExpressions = [] }) =>
    matchExpressions.flatMap((one) =>
      one.key === HOSTNAME && one.operator === 'In' ? (one.values ?? []) : [],
    ),
  );
  return values.length === 1 ? values[0] : undefined;
}

/** A local volume stays on its node. Any other is on the nodes of the Pods that use it, or on none. */
export function volumesAt(trace: TraceWindow, us: number): readonly SceneVolume[] {
  return trace.objectsAt(us, 'persistentvolumes/').flatMap(({ key, object }) => {
    const volume = object as PersistentVolume;
    if (isSystemObject(volume)) return [];
    const { namespace, name } = volume.spec.claimRef ?? {};
    const users = (name === undefined ? [] : trace.objectsAt(us, `pods/${namespace}/`))
      .map((pod) => ({ key: pod.key, pod: pod.object as Pod }))
      .filter(({ pod }) => !isPodTerminal(pod) && pod.spec.volumes?.some((one) => claimNameOf(one) === name));
    const pinned = pinnedNodeOf(volume);
    const nodes =
      pinned === undefined ? new Set(users.flatMap(({ pod }) => pod.spec.nodeName ?? [])) : [pinned];
    return [...nodes].map((node) => ({
      keys: name === undefined ? [key] : [key, `persistentvolumeclaims/${namespace}/${name}`],
      name: name ?? volume.metadata.name ?? '',
      size: String(volume.spec.capacity?.['storage'] ?? ''),
      phase: volume.status?.phase ?? '',
      node,
      pods: users.flatMap((user) => (user.pod.spec.nodeName === node ? [user.key] : [])),
    }));
  });
}

export interface VolumeMove {
  readonly name: string;
  readonly from: string;
  readonly to: string;
}

/** The volumes that have left one node for another between two instants. */
export function volumeMovesBetween(trace: TraceWindow, fromUs: number, toUs: number): readonly VolumeMove[] {
  const [before, after] = [volumesAt(trace, fromUs), volumesAt(trace, toUs)];
  const onlyIn = (own: readonly SceneVolume[], other: readonly SceneVolume[]) =>
    own.filter((a) => !other.some((b) => a.keys[0] === b.keys[0] && a.node === b.node));
  return onlyIn(after, before).flatMap(({ keys, name, node }) => {
    const left = onlyIn(before, after).find((one) => one.keys[0] === keys[0]);
    return left ? [{ name, from: left.node, to: node }] : [];
  });
}
