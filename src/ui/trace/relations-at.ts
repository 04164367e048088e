import { type KeyedObject, ObjectIndex } from '../../kube/relations/object-index.ts';
import type { Relation } from '../../kube/relations/relation.ts';
import { relationsOf } from '../../kube/relations/relations.ts';
import { listeningPortsAt } from './listening-ports.ts';
import type { TraceWindow } from './trace-window.ts';

/** The objects at one instant and the edges between them. */
export interface RelatedObjects {
  readonly index: ObjectIndex;
  readonly relations: readonly Relation[];
}

const latest = new WeakMap<TraceWindow, { readonly stamp: string; readonly value: RelatedObjects }>();

/** Recomputed after a write, and once a second because a process can open a port without one. */
export function relationsAt(trace: TraceWindow, us: number): RelatedObjects {
  const stamp = `${trace.cuts} ${trace.objectEpoch(us)} ${Math.floor(us / 1_000_000)}`;
  const known = latest.get(trace);
  if (known?.stamp === stamp) return known.value;
  const index =
    trace.imported?.objects ??
    new ObjectIndex(trace.objectsAt(us) as readonly KeyedObject<unknown>[] as readonly KeyedObject[]);
  const value = {
    index,
    relations: relationsOf(index, trace.imported ? undefined : listeningPortsAt(trace, us)),
  };
  latest.set(trace, { stamp, value });
  return value;
}
