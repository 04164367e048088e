import { type KeyedObject, ObjectIndex } from '../../../kube/relations/object-index.ts';
import { EXTENSIONS_NAMESPACE } from '../../../protocol/addons/extensions.ts';
import {
  SCHEDULING_RESOURCES,
  type SchedulingCluster,
  schedulingClusterOf,
} from '../../../scheduling/cluster.ts';
import { spareNodeOf } from '../../../scheduling/nodes.ts';
import { runningProfiles } from '../../../scheduling/running-profiles.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { schedulersAt } from './schedulers-at.ts';

const PREFIXES = [...SCHEDULING_RESOURCES, `configmaps/${EXTENSIONS_NAMESPACE}`].map((scope) => `${scope}/`);

const latest = new WeakMap<TraceWindow, SchedulingCluster>();

const areSame = (a: readonly KeyedObject[], b: readonly KeyedObject[]): boolean =>
  a.length === b.length && a.every(({ object }, i) => object === b[i]?.object);

/** Returns the same cluster until a profile or an object that scheduling reads has changed. */
export function schedulingClusterAt(trace: TraceWindow, us: number): SchedulingCluster {
  const all = PREFIXES.flatMap<KeyedObject<unknown>>((prefix) =>
    trace.objectsAt(us, prefix),
  ) as KeyedObject[];
  const profiles = runningProfiles(schedulersAt(trace, us), (part) => trace.viewStateAt(part, us));
  const known = latest.get(trace);
  if (known?.profiles === profiles && areSame(known.objects.all, all)) return known;
  const objects = new ObjectIndex(all);
  const cluster = schedulingClusterOf(objects, { profiles, spareNode: spareNodeOf(objects, trace.parts()) });
  latest.set(trace, cluster);
  return cluster;
}
