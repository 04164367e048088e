/** Finds the map element that represents a part with no card of its own. */
import type { PartId } from '../../../protocol/ids.ts';

/** What stands on the map for a part that has no card of its own: a program its Pod's chip, the kernel its node. Everything else stands for itself. */
export function mapElementOf(id: string): string {
  const [kind, node = '', namespace = '', pod = ''] = id.split('/');
  if (kind === 'process') return `pods/${namespace}/${pod}`;
  return kind === 'kernel' && node !== '' ? `nodes/${node}` : id;
}

/** The subject for all replicas of a part: `kube-scheduler/cp-1` → `kube-scheduler`, `etcd-2` → `etcd`. */
export const componentOf = (part: PartId): string => part.replace(/\/.*|-\d+$/, '');
