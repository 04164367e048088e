/** The kinds of card in the picture. */
import { appLabelOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { PartKind } from '../../../protocol/ids.ts';

/** Add-ons that run as Pods, with the kind of their part and their app label. The order is their order on a node. */
const ADD_ONS = {
  filebeat: ['log-agent', 'filebeat'],
  logstash: ['logstash', 'logstash'],
  elasticsearch: ['elasticsearch', 'elasticsearch'],
  'metrics-server': ['metrics-server', 'metrics-server'],
  'prometheus-operator': ['prometheus-operator', 'prometheus-operator'],
  alertmanager: ['alertmanager', 'alertmanager'],
  prometheus: ['prometheus', 'prometheus'],
  dashboard: ['dashboard', 'headlamp'],
  coredns: ['coredns', 'kube-dns'],
  ingress: ['ingress', 'ingress-nginx'],
} as const satisfies Readonly<Record<string, readonly [part: PartKind, label: string]>>;

export type AddOnKind = keyof typeof ADD_ONS;
export const ADD_ON_KINDS = Object.keys(ADD_ONS) as readonly AddOnKind[];
export type PodKind = AddOnKind | 'app';

/** `running` is the kind of the Pod's add-on part. Without one, only the cluster's own add-ons are recognized. */
export function podKindOf(pod: Pod, running: PartKind | undefined): PodKind {
  const label = isSystemObject(pod) ? appLabelOf(pod.metadata.labels) : undefined;
  return ADD_ON_KINDS.find((kind) => ADD_ONS[kind][0] === running || ADD_ONS[kind][1] === label) ?? 'app';
}

export type ComponentKind =
  | PodKind
  | 'kubectl'
  | 'load-balancer'
  | 'apiserver'
  | 'etcd'
  | 'scheduler'
  | 'controller-manager'
  | 'node'
  | 'kubelet'
  | 'runtime'
  | 'kube-proxy'
  | 'kernel'
  | 'users'
  | 'cloud-load-balancer'
  | 'kibana'
  | 'karmada'
  | 'more-nodes';

export const isPodKind = (kind: ComponentKind): kind is PodKind => kind === 'app' || kind in ADD_ONS;

/** Product names, which are the same in every language. Other cards use their own name or a translation. */
export const PRODUCT_NAMES: Partial<Readonly<Record<ComponentKind, string>>> = {
  kubectl: 'kubectl',
  scheduler: 'kube-scheduler',
  'controller-manager': 'kube-controller-manager',
  kubelet: 'kubelet',
  'kube-proxy': 'kube-proxy',
  filebeat: 'Filebeat',
  dashboard: 'Dashboard',
  coredns: 'CoreDNS',
  'metrics-server': 'metrics-server',
  'prometheus-operator': 'Prometheus Operator',
  alertmanager: 'Alertmanager',
  prometheus: 'Prometheus',
  logstash: 'Logstash',
  elasticsearch: 'Elasticsearch',
  karmada: 'Karmada',
};
