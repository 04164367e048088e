import type { AddOnPartKind } from './presets.ts';

/** Names a part of the world: `etcd-2`, `kube-apiserver/cp-1`, `kubelet/node-1`, `kubectl`. */
export type PartId = string;

/** Position of an event in a branch's trace, counted from 1; 0 stands for "no event" (the cause of a root). */
export type EventId = number;

/** The type of a part. It determines the part's icon, X-ray view and fault menu. */
export type PartKind =
  | AddOnPartKind
  | 'kubectl'
  | 'external-program'
  | 'kube-apiserver'
  | 'load-balancer'
  | 'etcd'
  | 'kube-scheduler'
  | 'kube-controller-manager'
  | 'kubelet'
  | 'runtime'
  | 'node-kernel'
  | 'kube-proxy'
  | 'process'
  | 'network-agent'
  | 'machine-program'
  | 'js-controller'
  | 'karmada-controller-manager'
  | 'karmada-scheduler'
  | 'clients'
  | 'js-webhook'
  | 'dockershim'
  | 'cri-dockerd'
  | 'containerd'
  | 'shim'
  | 'conmon'
  | 'runc';

/**
 * The wires that exist; parts talk on no other way. `syscall`: a process and the kernel below it; `packet`: between kernels, and with clients outside; `netlink`: who sets up a node's network.
 * `docker`: Docker's own API; `task`: containerd's services for processes of containers; `exec`: a program begins another and waits for its end.
 */
export type Wire =
  'http' | 'etcd' | 'raft' | 'cri' | 'netlink' | 'syscall' | 'packet' | 'docker' | 'task' | 'exec';
