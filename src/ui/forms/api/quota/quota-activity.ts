/** The latest requests and the latest workload in a ResourceQuota's namespace. */
import type { KeyedObject } from '../../../../kube/relations/object-index.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { CONTROLLERS, KUBECTL } from '../../../cluster-model/components/topology.ts';
import { specOf } from '../../../story/poses/fields.ts';
import type { Reading } from './declaration.ts';
import { lastWriteOf, shownWriteOf } from '../exchange.ts';

export interface Activity {
  /** A write by kubectl, or `created`. */
  readonly request: HopEvent | undefined;
  /** A controller's latest request for a Pod. */
  readonly created: HopEvent | undefined;
  readonly owner: KeyedObject | undefined;
}

/** The one that was written last. One that is scaled to zero asks for no Pods, so any other comes first. */
export function latestOf(
  { cluster, trace, us, key }: Reading,
  ...resources: readonly string[]
): KeyedObject | undefined {
  const timeOf = (one: KeyedObject) =>
    specOf(one.object).replicas === 0 ? -1 : (trace.objectAt(one.key, us)?.atUs ?? 0);
  return resources
    .flatMap((resource) => cluster.index.list(resource, key.split('/')[1]))
    .toSorted((a, b) => timeOf(a) - timeOf(b))
    .at(-1);
}

export function activityOf(reading: Reading): Activity {
  const path = `/namespaces/${reading.key.split('/')[1]}/`;
  const isControllers = ({ from, verb, label }: HopEvent) =>
    from.startsWith(CONTROLLERS) && verb === 'POST' && label.endsWith(`${path}pods`);
  return {
    request: shownWriteOf(
      reading,
      (hop) => isControllers(hop) || (hop.from === KUBECTL && hop.label.includes(path)),
    ),
    created: lastWriteOf(reading, isControllers),
    owner: latestOf(reading, 'replicasets.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch'),
  };
}
