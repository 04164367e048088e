/** What can be put into any world beside its machines. The code of an add-on's objects is loaded where a world has it (lazy-modules.ts). */
import type { InitialObject } from '../../kube/kinds/first-objects.ts';
import type { AddOnName } from '../../protocol/presets.ts';
import { clusterDnsObjects } from '../addons/dns/manifests.ts';
import { dashboardAddOnObjects } from '../addons/dashboard/manifests.ts';
import { ingressAddOnObjects } from '../addons/ingress/manifests.ts';
import { logShippingObjects } from '../addons/logs/pipeline-manifests.ts';
import { logsAddOnObjects } from '../addons/logs/elasticsearch-manifests.ts';
import { metricsAddOnObjects } from '../addons/metrics/manifests.ts';
import { prometheusAddOnObjects } from '../addons/monitoring/manifests.ts';
import { prometheusOperatorObjects } from '../addons/monitoring/operator-manifests.ts';
import type { Topology } from './topology.ts';

interface AddOn {
  /** What is installed before anyone comes; its images are on every node. */
  readonly objects?: () => readonly InitialObject[];
  /** What parts of the world are told. */
  readonly settings?: Partial<
    Pick<
      Topology,
      'loadBalancerCidr' | 'proxyMode' | 'etcdLog' | 'roads' | 'liveRestore' | 'hasStandbys' | 'controlPlanes'
    >
  >;
}

/** One line an add-on. */
const ADD_ONS: Readonly<Record<AddOnName, AddOn>> = {
  dns: { objects: () => clusterDnsObjects() },
  ingress: { objects: () => ingressAddOnObjects() },
  cloud: { settings: { loadBalancerCidr: '203.0.113.0/26' } },
  metrics: { objects: () => metricsAddOnObjects() },
  prometheus: { objects: () => prometheusAddOnObjects() },
  'prometheus-operator': { objects: () => prometheusOperatorObjects() },
  logs: { objects: () => [...logsAddOnObjects(), ...logShippingObjects()] },
  dashboard: { objects: () => dashboardAddOnObjects() },
  ipvs: { settings: { proxyMode: 'ipvs' } },
  nftables: { settings: { proxyMode: 'nftables' } },
  'short-log': { settings: { etcdLog: { snapshotEvery: 100, keepBehind: 50 } } },
  standbys: { settings: { hasStandbys: true } },
  'etcd-4': { settings: { controlPlanes: ['cp-1', 'cp-2', 'cp-3', 'cp-4'] } },
  runtimes: { settings: { roads: ['dockershim', 'cri-dockerd', 'containerd', 'cri-o'] } },
  docker: { settings: { roads: ['cri-dockerd'] } },
  'docker-live-restore': { settings: { roads: ['cri-dockerd'], liveRestore: true } },
  'cri-o': { settings: { roads: ['cri-o'] } },
};

export const addOnSettingsOf = (names: readonly AddOnName[]): AddOn['settings'] =>
  Object.assign({}, ...names.map((name) => ADD_ONS[name].settings));

export const addOnObjectsOf = (names: readonly AddOnName[]): readonly InitialObject[] =>
  names.flatMap((name) => ADD_ONS[name].objects?.() ?? []);

/** Whether it brings objects and Pods into the cluster, and is no mere setting. */
export const isInstalled = (name: AddOnName): boolean => ADD_ONS[name].objects !== undefined;
