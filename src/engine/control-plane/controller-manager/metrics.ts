/** What kube-controller-manager says of itself at /metrics, as far as its state tells. Models client-go's workqueue metrics. */
import { lookupTable } from '../../../base/lookup.ts';
import { isReady } from '../../../kube/api/ready-condition.ts';
import type { Node } from '../../../kube/types/node.ts';
import { storeOf } from '../../client-go/informer.ts';
import { isLeading } from '../../client-go/lease-election.ts';
import { leaderMetric, type MetricFamily } from '../../os/metrics.ts';
import { controllers } from './controllers.ts';
import { zoneOf } from './node-lifecycle/zones.ts';
import type { ControllerManagerState } from './types.ts';

/** Names of queues where they are not those of their controllers. Those that are left out here and there have none upstream. */
const QUEUES: Readonly<Record<string, string>> = lookupTable({
  'clusterrole-aggregation': 'ClusterRoleAggregator',
  cronjob: 'cronjob',
  daemonset: 'daemonset',
  deployment: 'deployment',
  disruption: 'disruption',
  endpoints: 'endpoint',
  endpointslice: 'endpoint_slice',
  endpointslicemirroring: 'endpoint_slice_mirroring',
  'ephemeral-volume': 'ephemeral_volume',
  'garbage-collector': 'garbage_collector_attempt_to_delete',
  job: 'job',
  namespace: 'namespace',
  'node-lifecycle': 'node_lifecycle_controller',
  nodeipam: 'cidrallocator_node',
  'persistentvolume-binder': 'claims',
  'pv-protection': 'pvprotection',
  'pvc-protection': 'pvcprotection',
  replicaset: 'replicaset',
  replicationcontroller: 'replicationmanager',
  resourcequota: 'resourcequota_primary',
  'root-ca-cert-publisher': 'root_ca_cert_publisher',
  serviceaccount: 'serviceaccount',
  statefulset: 'statefulset',
  'taint-eviction': 'noexec_taint_pod',
  'ttl-after-finished': 'ttl_jobs_to_delete',
  'validatingadmissionpolicy-status': 'validatingadmissionpolicy-status',
});

/** Nodes of each zone, and those that are not ready. Models pkg/controller/nodelifecycle/metrics.go. */
function zoneMetrics({ informers }: ControllerManagerState): readonly MetricFamily[] {
  const zones = new Map<string, { all: number; unhealthy: number }>();
  for (const object of storeOf(informers, 'nodes').values()) {
    const node = object as Node;
    const zone = zoneOf(node);
    const tally = zones.get(zone) ?? { all: 0, unhealthy: 0 };
    zones.set(zone, tally);
    tally.all += 1;
    if (!isReady(node)) tally.unhealthy += 1;
  }
  const gauge = (name: string, of: (tally: { all: number; unhealthy: number }) => number): MetricFamily => ({
    name: `node_collector_${name}`,
    stability: 'ALPHA',
    type: 'gauge',
    samples: Array.from(zones, ([zone, tally]) => ({ labels: { zone }, value: of(tally) })),
  });
  return [
    gauge('unhealthy_nodes_in_zone', ({ unhealthy }) => unhealthy),
    gauge('zone_health', ({ all, unhealthy }) => (100 * (all - unhealthy)) / all),
    gauge('zone_size', ({ all }) => all),
  ];
}

export function controllerManagerMetrics(state: ControllerManagerState): readonly MetricFamily[] {
  const { election, loops } = state;
  const isLeader = isLeading(election);
  const depths = loops.flatMap(({ queue }, i) => {
    const name = QUEUES[controllers[i]?.controller.name ?? ''];
    return name === undefined ? [] : [{ labels: { name }, value: queue.order.length }];
  });
  return [
    leaderMetric('kube-controller-manager', isLeader),
    {
      name: 'workqueue_depth',
      stability: 'ALPHA',
      type: 'gauge',
      // Queues are made when the Lease is won.
      samples: isLeader ? depths : [],
    },
    ...(isLeader ? zoneMetrics(state) : []),
  ];
}
