/** How many replicas of an object a cluster has room for, from the sums in its status. Models pkg/estimator/client/general.go without resource models. */
import { milliValueOf, valueOf } from '../../../../../kube/notation/quantity.ts';
import type { ResourceList } from '../../../../../kube/json/value.ts';
import type { BindingSpec, Cluster, ReplicaRequirements } from '../types.ts';

/** CPU in thousandths, everything else in whole units. */
const amountOf = (list: ResourceList | undefined, name: string): number =>
  name === 'cpu' ? milliValueOf(list?.[name]) : valueOf(list?.[name]);

function roomFor({ status }: Cluster, requirements: ReplicaRequirements | undefined): number {
  const { allocatable, allocated, allocating } = status?.resourceSummary ?? {};
  const left = (name: string) =>
    amountOf(allocatable, name) - amountOf(allocated, name) - amountOf(allocating, name);
  let room = Math.max(0, left('pods'));
  for (const name of Object.keys(requirements?.resourceRequest ?? {})) {
    const asked = amountOf(requirements?.resourceRequest, name);
    if (asked > 0) room = Math.min(room, Math.max(0, Math.floor(left(name) / asked)));
  }
  return room;
}

/** What has no replicas finds room everywhere. */
export function estimate(cluster: Cluster, { replicas = 0, replicaRequirements }: BindingSpec): number {
  return replicas === 0 ? 0 : roomFor(cluster, replicaRequirements);
}
