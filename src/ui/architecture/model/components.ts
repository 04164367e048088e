/** The kinds of card in the picture. */

/** Add-ons that run as Pods, by a word in their image. The order is their order on a node. */
const ADD_ON_IMAGES = {
  filebeat: '/filebeat',
  logstash: 'logstash',
  elasticsearch: 'elasticsearch',
  'metrics-server': 'metrics-server',
  'prometheus-operator': 'prometheus-operator',
  alertmanager: 'alertmanager',
  prometheus: '/prometheus:',
  dashboard: '/headlamp',
  coredns: 'coredns',
  ingress: 'ingress-nginx/controller',
} as const;

export type AddOnKind = keyof typeof ADD_ON_IMAGES;
export const ADD_ON_KINDS = Object.keys(ADD_ON_IMAGES) as readonly AddOnKind[];
export type PodKind = AddOnKind | 'app';

export const podKindOf = (image: string): PodKind =>
  ADD_ON_KINDS.find((kind) => image.includes(ADD_ON_IMAGES[kind])) ?? 'app';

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

export const isPodKind = (kind: ComponentKind): kind is PodKind => kind === 'app' || kind in ADD_ON_IMAGES;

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
