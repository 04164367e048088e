/** The names after a preset's base that change the topology and install nothing. */
import type { AddOnName } from '../../protocol/presets.ts';
import type { Topology } from './topology.ts';

export const PRESET_SETTINGS: { readonly [Name in AddOnName]?: Partial<Topology> } = {
  cloud: { loadBalancerCidr: '203.0.113.0/26' },
  ipvs: { proxyMode: 'ipvs' },
  nftables: { proxyMode: 'nftables' },
  'short-log': { etcdLog: { snapshotEvery: 100, keepBehind: 50 } },
  standbys: { hasStandbys: true },
  'etcd-4': { controlPlanes: ['cp-1', 'cp-2', 'cp-3', 'cp-4'] },
  'etcd-5': { controlPlanes: ['cp-1', 'cp-2', 'cp-3', 'cp-4', 'cp-5'] },
  'single-cp': { controlPlanes: ['cp-1'], apiservers: 1 },
  runtimes: { roads: ['dockershim', 'cri-dockerd', 'containerd', 'cri-o'] },
  docker: { roads: ['cri-dockerd'] },
  'docker-live-restore': { roads: ['cri-dockerd'], liveRestore: true },
  'cri-o': { roads: ['cri-o'] },
};

export const settingsOf = (names: readonly AddOnName[]): Partial<Topology> =>
  Object.assign({}, ...names.map((name) => PRESET_SETTINGS[name]));
