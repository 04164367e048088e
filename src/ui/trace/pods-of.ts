import { isWorkload } from '../../kube/relations/app.ts';
import type { ObjectIndex } from '../../kube/relations/object-index.ts';
import type { Relation } from '../../kube/relations/relation.ts';
import type { Pod } from '../../kube/types/pod.ts';

const isPod = (key: string) => key.startsWith('pods/');

/** The ends of an edge in the direction that leads towards Pods. */
function towardsPods(relation: Relation, index: ObjectIndex): readonly [string, string] | undefined {
  const { type, from, to, label } = relation;
  if (type !== 'references') return [from, to];
  // During a rollout only some Pods match the template, so use each Pod's own references.
  const referrer = index.get(from);
  if (!isPod(from) && referrer !== undefined && isWorkload(referrer)) return undefined;
  const actsOnTarget = to.startsWith('services/') || label === 'scales' || label === 'subject';
  return actsOnTarget ? [from, to] : [to, from];
}

/** The keys of the Pods that an object owns, selects, routes to, hosts or is used by, also indirectly. */
export function podsOf(key: string, index: ObjectIndex, relations: readonly Relation[]): readonly string[] {
  if (isPod(key)) return [];
  if (key.startsWith('nodes/') || key.startsWith('namespaces/'))
    return index
      .list<Pod>('pods')
      .filter(
        ({ object }) =>
          key === `nodes/${object.spec.nodeName}` || key === `namespaces/${object.metadata.namespace}`,
      )
      .map((pod) => pod.key);
  const next = new Map<string, string[]>();
  for (const relation of relations) {
    const [from, to] = towardsPods(relation, index) ?? [];
    if (from === undefined || to === undefined) continue;
    if (!next.has(from)) next.set(from, []);
    next.get(from)?.push(to);
  }
  const reached = new Set([key]);
  for (const one of reached) if (!isPod(one)) for (const other of next.get(one) ?? []) reached.add(other);
  return [...reached].filter(isPod).sort();
}
