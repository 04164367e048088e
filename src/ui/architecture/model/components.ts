/** The kinds of card in the picture. */
import type { ArchitectureLayer } from '../../session/state.ts';

/** Add-ons that run as Pods, by a word in their image. The order is their order in a node's tray. */
const ADD_ON_IMAGES = {
  filebeat: '/filebeat',
  ingress: 'ingress-nginx/controller',
  dashboard: '/headlamp',
  coredns: 'coredns',
  'metrics-server': 'metrics-server',
  'prometheus-operator': 'prometheus-operator',
  alertmanager: 'alertmanager',
  prometheus: '/prometheus:',
  logstash: 'logstash',
  elasticsearch: 'elasticsearch',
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
  | 'browser'
  | 'kibana'
  | 'karmada'
  | 'member'
  | 'unscheduled'
  | 'more-pods'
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
  ingress: 'Ingress',
  dashboard: 'Dashboard',
  coredns: 'CoreDNS',
  'metrics-server': 'metrics-server',
  'prometheus-operator': 'Operator',
  alertmanager: 'Alertmanager',
  prometheus: 'Prometheus',
  logstash: 'Logstash',
  elasticsearch: 'Elasticsearch',
  karmada: 'Karmada',
};

/** The kinds of wire, with the layer that lights each. The order is that of the legend. */
export const FLOW_LAYERS = {
  api: 'control',
  watch: 'control',
  etcd: 'control',
  raft: 'control',
  cri: 'control',
  rules: 'control',
  entry: 'traffic',
  route: 'traffic',
  call: 'traffic',
  dns: 'traffic',
  scrape: 'metrics',
  usage: 'metrics',
  alert: 'metrics',
  read: 'logs',
  ship: 'logs',
  index: 'logs',
  search: 'logs',
  propagate: 'federation',
} as const satisfies Readonly<Record<string, ArchitectureLayer>>;

export type Flow = keyof typeof FLOW_LAYERS;
export const FLOWS = Object.keys(FLOW_LAYERS) as readonly Flow[];
