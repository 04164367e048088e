import type { ComponentType } from 'react';
import { lazyView } from '../kit/lazy-view.ts';
import { fromAddons } from '../widgets/addon-registry.ts';
import { GenericXray } from './generic/generic-xray.tsx';

type PartView = ComponentType<{ readonly part: string }>;

/** By part kind. Add-ons list theirs in their descriptors. */
const VIEWS: Readonly<Record<string, PartView>> = {
  etcd: lazyView(async () => ({ default: (await import('./etcd/etcd-xray.tsx')).EtcdXray })),
  'kube-apiserver': lazyView(async () => ({
    default: (await import('./apiserver/apiserver-xray.tsx')).ApiserverXray,
  })),
  'kube-controller-manager': lazyView(async () => ({
    default: (await import('./controllers/controllers-xray.tsx')).ControllersXray,
  })),
  'kube-scheduler': lazyView(async () => ({
    default: (await import('./scheduler/scheduler-xray.tsx')).SchedulerXray,
  })),
  kubelet: lazyView(async () => ({ default: (await import('./kubelet/kubelet-xray.tsx')).KubeletXray })),
  'node-kernel': lazyView(async () => ({
    default: (await import('./node-kernel/kernel-xray.tsx')).KernelXray,
  })),
};

/** The view of a kind of part; the generic one if it has none of its own. */
export function xrayViewOf(kind: string): PartView {
  return VIEWS[kind] ?? fromAddons(({ xrays }) => xrays?.[kind])[0] ?? GenericXray;
}
