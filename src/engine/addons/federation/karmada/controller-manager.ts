/** karmada-controller-manager: the loops between Karmada's API server and those of its members. */
import type { Part } from '../../../sim/part.ts';
import type { Controller } from '../../../client-go/controller.ts';
import { leaseElectionChart } from '../../../client-go/lease-election.chart.ts';
import { reconcileChart } from '../../../client-go/reconcile.chart.ts';
import { bindingController } from './controllers/binding.ts';
import { bindingStatusController } from './controllers/binding-status.ts';
import { clusterController } from './controllers/cluster.ts';
import { clusterStatusController } from './controllers/cluster-status.ts';
import { detector } from './controllers/detector.ts';
import { executionController } from './controllers/execution.ts';
import { gracefulEvictionController } from './controllers/graceful-eviction.ts';
import { namespaceSyncController } from './controllers/namespace-sync.ts';
import { taintManager } from './controllers/taint-manager.ts';
import { taintPolicyController } from './controllers/taint-policy.ts';
import { workStatusController } from './controllers/work-status.ts';
import { managerViewState } from './view-state.ts';
import {
  handleProcess,
  type KarmadaConfig,
  type ProcessState,
  type Program,
  startProcess,
} from './process.ts';
import {
  BINDINGS,
  CLUSTER_BINDINGS,
  CLUSTER_OVERRIDES,
  CLUSTER_POLICIES,
  CLUSTERS,
  DEFINITIONS,
  informerOf,
  NAMESPACES,
  OVERRIDES,
  POLICIES,
  TAINT_POLICIES,
  WORKS,
} from './resources.ts';

export interface KarmadaControllerManagerConfig extends KarmadaConfig {
  /** `--feature-gates=Failover=true --enable-no-execute-taint-eviction=true`; off by default. */
  readonly hasFailover?: boolean;
}

/** Forgets the type of the memory, which only the controller itself knows. */
const own = <M>(controller: Controller<M>): Controller => controller as unknown as Controller;

const programOf = ({ members, hasFailover }: KarmadaControllerManagerConfig): Program => ({
  name: 'karmada-controller-manager',
  controllers: [
    own(detector),
    own(bindingController),
    own(executionController(members)),
    own(workStatusController(members)),
    own(bindingStatusController),
    own(clusterController),
    own(clusterStatusController(members)),
    own(namespaceSyncController),
    own(gracefulEvictionController),
    ...(hasFailover ? [own(taintPolicyController), own(taintManager)] : []),
  ],
  informers: [
    CLUSTERS,
    POLICIES,
    CLUSTER_POLICIES,
    OVERRIDES,
    CLUSTER_OVERRIDES,
    TAINT_POLICIES,
    BINDINGS,
    CLUSTER_BINDINGS,
    WORKS,
    NAMESPACES,
    DEFINITIONS,
  ].map(informerOf),
});

export function createKarmadaControllerManager(config: KarmadaControllerManagerConfig): Part<ProcessState> {
  const program = programOf(config);
  return {
    id: config.id,
    kind: 'karmada-controller-manager',
    title: program.name,
    machine: config.machine,
    start: (_disk, context) => startProcess(config, program, context),
    handle: (state, delivery, context) => handleProcess(config, program, state, delivery, context),
    survive: () => undefined,
    viewState: (state) => managerViewState(config, program, state),
    charts: [reconcileChart.picture, leaseElectionChart.picture],
  };
}
