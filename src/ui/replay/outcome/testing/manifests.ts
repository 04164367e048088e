/** The files that the Outcome's tests apply. */
const pod = (name: string, more: string) =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: app, image: "nginx:1.27", ${more}}]}}`;
const workload = (kind: string, name: string, spec = '', container = '') =>
  `{apiVersion: apps/v1, kind: ${kind}, metadata: {name: ${name}}, spec: {selector: {matchLabels: {app: ${name}}}, ${spec}
    template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: app, image: "nginx:1.27", ${container}}]}}}}`;
const service = (name: string, port = 80) =>
  `{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ports: [{port: ${port}}]}}`;
const plain = (kind: string, name: string, apiVersion = 'v1', more = '') =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, ${more}}`;
const RBAC = 'rbac.authorization.k8s.io';
const access = (name: string) => [
  plain('ServiceAccount', name),
  plain('ClusterRole', name, `${RBAC}/v1`, 'rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]'),
  plain(
    'ClusterRoleBinding',
    name,
    `${RBAC}/v1`,
    `roleRef: {apiGroup: ${RBAC}, kind: ClusterRole, name: ${name}}`,
  ),
];
const STORAGE = 'accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}';
const file = (...documents: readonly string[]) => documents.join('\n---\n');

export const FILES = {
  'app.yaml': file(
    plain('ConfigMap', 'app-settings'),
    workload('Deployment', 'app', 'replicas: 2,'),
    service('app'),
  ),
  'coins.yaml': file(
    ...['hasher', 'redis', 'rng', 'webui', 'worker'].flatMap((name) => [
      workload('Deployment', name),
      service(name),
    ]),
  ),
  'stack.yaml': file(
    ...['one', 'two', 'three'].flatMap((name) => [workload('Deployment', name), service(name)]),
    workload('Deployment', 'big', '', 'resources: {requests: {cpu: "64"}}'),
    plain('ConfigMap', 'stack'),
  ),
  'logging.yaml': file(
    ...access('fluentd'),
    workload('DaemonSet', 'fluentd'),
    workload('Deployment', 'kibana'),
    service('kibana'),
  ),
  'access.yaml': file(...access('viewer')),
  'db.yaml': file(
    service('db'),
    workload(
      'StatefulSet',
      'db',
      `replicas: 2, volumeClaimTemplates: [{metadata: {name: data}, spec: {${STORAGE}}}],`,
      'volumeMounts: [{name: data, mountPath: /data}]',
    ),
  ),
  'claim.yaml': plain('PersistentVolumeClaim', 'files', 'v1', `spec: {${STORAGE}}`),
  'volume.yaml': file(
    plain(
      'PersistentVolume',
      'disk',
      'v1',
      'spec: {storageClassName: manual, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}',
    ),
    plain('PersistentVolumeClaim', 'disk', 'v1', `spec: {storageClassName: manual, ${STORAGE}}`),
  ),
  'crd.yaml': plain(
    'CustomResourceDefinition',
    'pizzas.example.com',
    'apiextensions.k8s.io/v1',
    `spec: {group: example.com, scope: Namespaced, names: {plural: pizzas, kind: Pizza},
      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}`,
  ),
  'pizza.yaml': plain('Pizza', 'margherita', 'example.com/v1', 'spec: {size: large}'),
  'api.yaml': pod('api', 'env: [{name: P, valueFrom: {secretKeyRef: {name: db-password, key: p}}}]'),
  'huge.yaml': pod('huge', 'resources: {requests: {cpu: "64"}}'),
  'unready.yaml': pod('unready', 'readinessProbe: {tcpSocket: {port: 81}}'),
  'live.yaml': pod(
    'live',
    'livenessProbe: {tcpSocket: {port: 81}, initialDelaySeconds: 10, periodSeconds: 1}',
  ),
  'writer.yaml': file(
    plain('PersistentVolumeClaim', 'fast', 'v1', `spec: {storageClassName: fast, ${STORAGE}}`),
    plain(
      'Pod',
      'writer',
      'v1',
      'spec: {containers: [{name: app, image: "nginx:1.27"}], volumes: [{name: data, persistentVolumeClaim: {claimName: fast}}]}',
    ),
  ),
  'teams.yaml': file(plain('Namespace', 'dev'), plain('Namespace', 'test')),
  'admin.yaml': file(
    plain('ServiceAccount', 'admin'),
    `{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token,
      metadata: {name: login, annotations: {kubernetes.io/service-account.name: admin}}}`,
    plain(
      'ClusterRoleBinding',
      'operators',
      `${RBAC}/v1`,
      `roleRef: {apiGroup: ${RBAC}, kind: ClusterRole, name: cluster-admin}, subjects: [{kind: ServiceAccount, name: admin, namespace: default}]`,
    ),
  ),
  'unmounted.yaml': workload('DaemonSet', 'unmounted')
    .replace('spec: {containers:', 'spec: {volumes: [{name: conf, configMap: {name: absent}}], containers:')
    .replace('nginx:1.27",', 'nginx:1.27", volumeMounts: [{name: conf, mountPath: /conf}]'),
  'agent.yaml': pod(
    'agent',
    'readinessProbe: {exec: {command: [cat, /tmp/ready]}, periodSeconds: 1}',
  ).replace('nginx:1.27', 'example/agent:1.0'),
  'peer.yaml': file(
    service('peer').replace('ports:', 'publishNotReadyAddresses: true, ports:'),
    `{apiVersion: v1, kind: Pod, metadata: {name: peer, labels: {app: peer}}, spec: {
      initContainers: [{name: tune, image: "busybox:1.36", command: [sysctl, -w, vm.max_map_count=262144], securityContext: {privileged: true}}],
      containers: [{name: app, image: "nginx:1.27", readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 300}}]}}`,
  ),
  'hooked.yaml': file(
    plain(
      'ValidatingWebhookConfiguration',
      'guard',
      'admissionregistration.k8s.io/v1',
      `webhooks: [{name: guard.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {name: guard, namespace: default}},
        rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [limitranges]}]}]`,
    ),
    ...access('guard'),
    workload('Deployment', 'guard'),
    service('guard'),
    plain('LimitRange', 'limits', 'v1', 'spec: {limits: []}'),
  ),
  'half.yaml': file(plain('ConfigMap', 'half'), service('half', 99_999)),
  'mesh.yaml': file(
    workload('Deployment', 'mesh'),
    plain('VirtualService', 'routes', 'networking.istio.io/v1'),
  ),
};
