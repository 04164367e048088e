/** A Pod's network namespace and its link to the node. */
import { activityNow, isRunning } from './activity.ts';
import { phasesOf, type PodScene, specOf, stateAt } from './pod-scene.ts';
import { podIpOf } from './stages.ts';

export interface PodNetwork {
  readonly hasSandbox: boolean;
  readonly link: 'none' | 'adding' | 'up' | 'host';
  readonly ip: string;
  readonly podCidr: string;
  readonly containers: readonly {
    readonly name: string;
    readonly ports: readonly number[];
    readonly isRunning: boolean;
  }[];
  /** The other Pods on the node's bridge. */
  readonly neighbours: readonly { readonly key: string; readonly ip: string }[];
}

const LINKS: Readonly<Record<string, PodNetwork['link']>> = { Networking: 'adding', Ready: 'up' };

export function podNetworkOf(scene: PodScene): PodNetwork {
  const { row, runtime, kubelet, pod } = scene;
  const link = LINKS[stateAt(phasesOf(scene), scene.us)] ?? 'none';
  return {
    hasSandbox: link !== 'none',
    link: pod?.spec.hostNetwork === true ? 'host' : link,
    ip: link === 'up' ? podIpOf(scene) : '',
    podCidr: kubelet?.podCidr ?? '',
    containers: row.containers
      .filter(({ kind }) => kind !== 'init')
      .map(({ name }) => ({
        name,
        ports: (specOf(scene, name)?.ports ?? []).map(({ containerPort }) => containerPort),
        isRunning: isRunning(activityNow(scene, name)),
      })),
    neighbours: (runtime?.sandboxes ?? [])
      .filter((sandbox) => sandbox.state === 'Ready' && sandbox.ip !== '' && sandbox.pod !== row.key)
      .map(({ pod: key, ip }) => ({ key, ip })),
  };
}
