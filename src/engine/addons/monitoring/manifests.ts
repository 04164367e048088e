/** Prometheus and Alertmanager in a namespace of their own, as one would install them by hand: what they scrape, what they may see, and rules for what goes wrong in a cluster. */
import { applyDefaults } from '../../../kube/schema/defaults/defaults.ts';
import { type InitialObject, withResources } from '../../../kube/kinds/first-objects.ts';
import type { KubeObject } from '../../../kube/json/value.ts';

const namespace = 'monitoring';
const RBAC = 'rbac.authorization.k8s.io';
const READ = ['get', 'list', 'watch'];
const NODE_ADDRESS = '__meta_kubernetes_node_address_InternalIP';

/** The scheduler and the controller manager have no Service; kubeadm lets them listen at these ports of the first machine. */
const PROMETHEUS_YML = `global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files:
- /etc/prometheus/*.rules
alerting:
  alertmanagers:
  - kubernetes_sd_configs:
    - role: endpointslice
      namespaces: { names: [${namespace}] }
    relabel_configs:
    - source_labels: [__meta_kubernetes_service_name]
      regex: alertmanager
      action: keep
scrape_configs:
- job_name: apiserver
  scheme: https
  static_configs:
  - targets: ['kubernetes.default.svc:443']
- job_name: kube-scheduler
  scheme: https
  static_configs:
  - targets: ['192.0.2.1:10259']
- job_name: kube-controller-manager
  scheme: https
  static_configs:
  - targets: ['192.0.2.1:10257']
- job_name: kubelet
  scheme: https
  kubernetes_sd_configs:
  - role: node
- job_name: kube-proxy
  kubernetes_sd_configs:
  - role: node
  relabel_configs:
  - source_labels: [${NODE_ADDRESS}]
    target_label: __address__
    replacement: $1:10249
- job_name: coredns
  kubernetes_sd_configs:
  - role: endpointslice
    namespaces: { names: [kube-system] }
  relabel_configs:
  - source_labels: [__meta_kubernetes_service_name, __meta_kubernetes_endpointslice_port_name]
    regex: kube-dns;metrics
    action: keep
  - source_labels: [__meta_kubernetes_pod_name]
    target_label: pod
- job_name: pods
  kubernetes_sd_configs:
  - role: pod
  relabel_configs:
  - source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_scrape]
    regex: 'true'
    action: keep
  - source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_path]
    regex: (.+)
    target_label: __metrics_path__
  - source_labels: [__meta_kubernetes_pod_ip, __meta_kubernetes_pod_annotation_prometheus_io_port]
    regex: (.+);(\\d+)
    target_label: __address__
    replacement: $1:$2
  - source_labels: [__meta_kubernetes_namespace]
    target_label: namespace
  - source_labels: [__meta_kubernetes_pod_name]
    target_label: pod
`;

const RULES = `groups:
- name: cluster
  rules:
  - alert: TargetDown
    expr: up == 0
    for: 1m
    labels: { severity: warning }
    annotations:
      summary: '{{ $labels.job }} at {{ $labels.instance }} does not answer.'
  - alert: NodeNotReady
    expr: node_collector_unhealthy_nodes_in_zone > 0
    for: 30s
    labels: { severity: critical }
    annotations:
      summary: 'Nodes that are not ready: {{ $value }}.'
  - alert: ManyServerErrors
    expr: |
      sum(rate(apiserver_request_total{code=~"5.."}[1m])) / sum(rate(apiserver_request_total[1m])) > 0.05
    for: 30s
    labels: { severity: critical }
    annotations:
      summary: 'The API server fails {{ $value | humanizePercentage }} of its requests.'
`;

/** There is nobody to be woken: alerts are gathered, and can be seen at /api/v2/alerts. */
const ALERTMANAGER_YML = `route:
  receiver: nobody
  group_by: [alertname]
  group_wait: 10s
receivers:
- name: nobody
`;

interface Server {
  readonly name: string;
  readonly image: string;
  readonly port: number;
  readonly clusterIp: string;
  readonly files: Readonly<Record<string, string>>;
  readonly args: readonly string[];
}

const SERVERS: readonly Server[] = [
  {
    name: 'prometheus',
    image: 'prom/prometheus:v3.16.0',
    port: 9090,
    clusterIp: '10.96.0.91',
    files: { 'prometheus.yml': PROMETHEUS_YML, 'cluster.rules': RULES },
    args: [
      '--config.file=/etc/prometheus/prometheus.yml',
      '--web.enable-lifecycle',
      '--enable-feature=auto-reload-config',
    ],
  },
  {
    name: 'alertmanager',
    image: 'prom/alertmanager:v0.34.0',
    port: 9093,
    clusterIp: '10.96.0.92',
    files: { 'alertmanager.yml': ALERTMANAGER_YML },
    args: ['--config.file=/etc/alertmanager/alertmanager.yml'],
  },
];

function objectsOf({ name, image, port, clusterIp, files, args }: Server): readonly KubeObject[] {
  const labels = { 'app.kubernetes.io/name': name };
  const metadata = { name, namespace, labels };
  const container = {
    name,
    image,
    imagePullPolicy: 'IfNotPresent',
    args,
    ports: [{ name: 'web', containerPort: port, protocol: 'TCP' }],
    readinessProbe: { httpGet: { path: '/-/ready', port: 'web' } },
    resources: { requests: { cpu: '100m', memory: '200Mi' } },
    volumeMounts: [{ name: 'config', mountPath: `/etc/${name}` }],
  };
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: files },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: {
        clusterIP: clusterIp,
        clusterIPs: [clusterIp],
        ipFamilies: ['IPv4'],
        ipFamilyPolicy: 'SingleStack',
        ports: [{ name: 'web', port, protocol: 'TCP', targetPort: 'web' }],
        selector: labels,
      },
      status: { loadBalancer: {} },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { ...metadata, generation: 1 },
      spec: {
        selector: { matchLabels: labels },
        strategy: { type: 'Recreate' },
        template: {
          metadata: { labels },
          spec: {
            containers: [container],
            serviceAccountName: name,
            volumes: [{ name: 'config', configMap: { name } }],
          },
        },
      },
      status: {},
    },
  ];
}

/** The namespace, and what a Prometheus may see in the cluster. */
const RIGHTS: readonly KubeObject[] = [
  {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: namespace, labels: { 'kubernetes.io/metadata.name': namespace } },
    spec: { finalizers: ['kubernetes'] },
    status: { phase: 'Active' },
  },
  {
    apiVersion: `${RBAC}/v1`,
    kind: 'ClusterRole',
    metadata: { name: 'prometheus' },
    rules: [
      { apiGroups: [''], resources: ['nodes', 'services', 'endpoints', 'pods'], verbs: READ },
      { apiGroups: [''], resources: ['nodes/metrics'], verbs: ['get'] },
      { apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'], verbs: READ },
      { nonResourceURLs: ['/metrics'], verbs: ['get'] },
    ],
  },
  {
    apiVersion: `${RBAC}/v1`,
    kind: 'ClusterRoleBinding',
    metadata: { name: 'prometheus' },
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: 'prometheus' },
    subjects: [{ kind: 'ServiceAccount', name: 'prometheus', namespace }],
  },
];

const OBJECTS: readonly KubeObject[] = [...RIGHTS, ...SERVERS.flatMap(objectsOf)];

/** For another way to set Prometheus up. */
export const prometheusRbacObjects = (): readonly KubeObject[] => RIGHTS;
export const alertmanagerObjects = (): readonly KubeObject[] =>
  SERVERS.filter(({ name }) => name === 'alertmanager').flatMap(objectsOf);

/** The objects as etcd holds them, with what they are. */
export const prometheusAddOnObjects = (): readonly InitialObject[] =>
  withResources(OBJECTS.map((object) => applyDefaults(object)));
