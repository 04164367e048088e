/** karmada-scheduler: it chooses the clusters for each binding, and divides the replicas among them. */
import type { Part } from '../../../sim/part.ts';
import type { Controller } from '../../../client-go/controller.ts';
import { leaseElectionChart } from '../../../client-go/lease-election.chart.ts';
import { reconcileChart } from '../../../client-go/reconcile.chart.ts';
import { schedulerViewState } from './view-state.ts';
import {
  handleProcess,
  type KarmadaConfig,
  type ProcessState,
  type Program,
  startProcess,
} from './process.ts';
import { BINDINGS, CLUSTER_BINDINGS, CLUSTERS, informerOf } from './resources.ts';
import { schedulerController } from './scheduling/controller.ts';

const PROGRAM: Program = {
  name: 'karmada-scheduler',
  controllers: [schedulerController as unknown as Controller],
  informers: [BINDINGS, CLUSTER_BINDINGS, CLUSTERS].map(informerOf),
};

export function createKarmadaScheduler(config: KarmadaConfig): Part<ProcessState> {
  return {
    id: config.id,
    kind: 'karmada-scheduler',
    title: PROGRAM.name,
    machine: config.machine,
    start: (_disk, context) => startProcess(config, PROGRAM, context),
    handle: (state, delivery, context) => handleProcess(config, PROGRAM, state, delivery, context),
    survive: () => undefined,
    viewState: (state) => schedulerViewState(config, PROGRAM, state),
    charts: [reconcileChart.picture, leaseElectionChart.picture],
  };
}
