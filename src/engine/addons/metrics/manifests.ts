/** metrics-server as the manifest of its release installs it (components.yaml): kubectl top and the horizontal Pod autoscaler ask it. */
import { applyDefaults } from '../../../kube/schema/defaults/defaults.ts';
import { type InitialObject, withResources } from '../../../kube/kinds/first-objects.ts';
import type { KubeObject } from '../../../kube/json/value.ts';

const NAME = 'metrics-server';
const GROUP = 'metrics.k8s.io';
const RBAC = 'rbac.authorization.k8s.io';
const PORT = 10_250;
const namespace = 'kube-system';
const labels = { 'k8s-app': NAME };
const READ = ['get', 'list', 'watch'];
/** What every reader, editor and administrator of a namespace may see, too. */
const AGGREGATED = Object.fromEntries(
  ['view', 'edit', 'admin'].map((role) => [`${RBAC}/aggregate-to-${role}`, 'true']),
);

const roleOf = (name: string, rules: readonly object[], more: object = {}): KubeObject => ({
  apiVersion: `${RBAC}/v1`,
  kind: 'ClusterRole',
  metadata: { name, labels: { ...labels, ...more } },
  rules,
});

const bindingOf = (
  kind: 'Role' | 'ClusterRole',
  metadata: { readonly name: string; readonly namespace?: string },
  role: string,
): KubeObject => ({
  apiVersion: `${RBAC}/v1`,
  kind: `${kind}Binding`,
  metadata: { ...metadata, labels },
  roleRef: { apiGroup: RBAC, kind, name: role },
  subjects: [{ kind: 'ServiceAccount', name: NAME, namespace }],
});

const probe = (path: string) => ({
  httpGet: { path, port: 'https', scheme: 'HTTPS' },
  periodSeconds: 10,
  failureThreshold: 3,
});

/** The published manifest's timing, and one with the shortest resolution that metrics-server accepts. */
const TIMINGS = {
  published: { resolution: '15s', readiness: { initialDelaySeconds: 20 } },
  fast: { resolution: '10s', readiness: {} },
} as const;
type Timing = keyof typeof TIMINGS;

const containerOf = (timing: Timing) => ({
  name: NAME,
  image: 'registry.k8s.io/metrics-server/metrics-server:v0.9.0',
  imagePullPolicy: 'IfNotPresent',
  args: [
    '--cert-dir=/tmp',
    `--secure-port=${PORT}`,
    '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
    '--kubelet-use-node-status-port',
    `--metric-resolution=${TIMINGS[timing].resolution}`,
  ],
  resources: { requests: { cpu: '100m', memory: '200Mi' } },
  ports: [{ name: 'https', containerPort: PORT, protocol: 'TCP' }],
  readinessProbe: { ...probe('/readyz'), ...TIMINGS[timing].readiness },
  livenessProbe: probe('/livez'),
  securityContext: {
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    readOnlyRootFilesystem: true,
    runAsNonRoot: true,
    runAsUser: 1000,
    seccompProfile: { type: 'RuntimeDefault' },
  },
  volumeMounts: [{ name: 'tmp-dir', mountPath: '/tmp' }],
});

const objectsOf = (timing: Timing): readonly KubeObject[] => [
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: NAME, namespace, labels } },
  roleOf(
    'system:aggregated-metrics-reader',
    [{ apiGroups: [GROUP], resources: ['pods', 'nodes'], verbs: READ }],
    AGGREGATED,
  ),
  roleOf(`system:${NAME}`, [
    { apiGroups: [''], resources: ['nodes/metrics'], verbs: ['get'] },
    { apiGroups: [''], resources: ['pods', 'nodes'], verbs: READ },
  ]),
  bindingOf('Role', { name: `${NAME}-auth-reader`, namespace }, 'extension-apiserver-authentication-reader'),
  bindingOf('ClusterRole', { name: `${NAME}:system:auth-delegator` }, 'system:auth-delegator'),
  bindingOf('ClusterRole', { name: `system:${NAME}` }, `system:${NAME}`),
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: NAME, namespace, labels },
    spec: {
      clusterIP: '10.96.0.90',
      clusterIPs: ['10.96.0.90'],
      ipFamilies: ['IPv4'],
      ipFamilyPolicy: 'SingleStack',
      ports: [{ name: 'https', appProtocol: 'https', port: 443, protocol: 'TCP', targetPort: 'https' }],
      selector: labels,
    },
    status: { loadBalancer: {} },
  },
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: NAME, namespace, labels, generation: 1 },
    spec: {
      selector: { matchLabels: labels },
      strategy: { rollingUpdate: { maxUnavailable: 0 } },
      template: {
        metadata: { labels },
        spec: {
          containers: [containerOf(timing)],
          nodeSelector: { 'kubernetes.io/os': 'linux' },
          priorityClassName: 'system-cluster-critical',
          serviceAccountName: NAME,
          volumes: [{ name: 'tmp-dir', emptyDir: {} }],
        },
      },
    },
    status: {},
  },
  {
    apiVersion: 'apiregistration.k8s.io/v1',
    kind: 'APIService',
    metadata: { name: `v1beta1.${GROUP}`, labels },
    spec: {
      service: { name: NAME, namespace },
      group: GROUP,
      version: 'v1beta1',
      insecureSkipTLSVerify: true,
      groupPriorityMinimum: 100,
      versionPriority: 100,
    },
    status: {},
  },
];

/** The objects as etcd holds them, with what they are. */
export const metricsAddOnObjects = (timing: Timing = 'published'): readonly InitialObject[] =>
  withResources(objectsOf(timing).map((object) => applyDefaults(object)));
