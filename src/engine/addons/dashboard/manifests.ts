/**
 * Headlamp as its Helm chart installs it, in a namespace of its own and with a port on every node; and beside the chart's account two more to sign in with: one that may only look, and
 * one that has but one namespace.
 */
import { applyDefaults } from '../../../kube/schema/defaults/defaults.ts';
import { type InitialObject, withResources } from '../../../kube/kinds/first-objects.ts';
import type { KubeObject } from '../../../kube/json/value.ts';

/** The NodePort of the dashboard's Service. */
export const DASHBOARD_PORT = 30_466;

const NAME = 'headlamp';
const RBAC = 'rbac.authorization.k8s.io';
const CLUSTER_IP = '10.96.0.95';
const selector = { 'app.kubernetes.io/name': NAME, 'app.kubernetes.io/instance': NAME };
const labels = { ...selector, 'app.kubernetes.io/version': '0.45.0' };

const accountOf = (name: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ServiceAccount',
  metadata: { name, namespace: NAME, labels },
});

/** Gives a ClusterRole to an account: in one namespace, or in all. */
const bindingOf = (name: string, role: string, account: string, namespace?: string): KubeObject => ({
  apiVersion: `${RBAC}/v1`,
  kind: namespace === undefined ? 'ClusterRoleBinding' : 'RoleBinding',
  metadata: { name, ...(namespace === undefined ? {} : { namespace }), labels },
  roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: role },
  subjects: [{ kind: 'ServiceAccount', name: account, namespace: NAME }],
});

const PROBE = { httpGet: { path: '/', port: 'http' } };

const CONTAINER = {
  name: NAME,
  image: 'ghcr.io/headlamp-k8s/headlamp:v0.45.0',
  imagePullPolicy: 'IfNotPresent',
  args: ['-in-cluster', '-in-cluster-context-name=main', '-plugins-dir=/headlamp/plugins'],
  ports: [{ name: 'http', containerPort: 4466, protocol: 'TCP' }],
  livenessProbe: PROBE,
  readinessProbe: PROBE,
  securityContext: {
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    runAsNonRoot: true,
    runAsUser: 100,
    runAsGroup: 101,
    seccompProfile: { type: 'RuntimeDefault' },
  },
};

const OBJECTS: readonly KubeObject[] = [
  {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: NAME, labels: { 'kubernetes.io/metadata.name': NAME } },
    spec: { finalizers: ['kubernetes'] },
    status: { phase: 'Active' },
  },
  accountOf(NAME),
  bindingOf(`${NAME}-admin`, 'cluster-admin', NAME),
  accountOf('viewer'),
  bindingOf(`${NAME}-viewer`, 'view', 'viewer'),
  accountOf('guest'),
  bindingOf(`${NAME}-guest`, 'edit', 'guest', 'default'),
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: NAME, namespace: NAME, labels },
    spec: {
      type: 'NodePort',
      clusterIP: CLUSTER_IP,
      clusterIPs: [CLUSTER_IP],
      ipFamilies: ['IPv4'],
      ipFamilyPolicy: 'SingleStack',
      ports: [{ name: 'http', port: 80, protocol: 'TCP', targetPort: 'http', nodePort: DASHBOARD_PORT }],
      selector,
    },
    status: { loadBalancer: {} },
  },
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: NAME, namespace: NAME, labels, generation: 1 },
    spec: {
      replicas: 1,
      selector: { matchLabels: selector },
      template: {
        metadata: { labels },
        spec: { containers: [CONTAINER], serviceAccountName: NAME, automountServiceAccountToken: true },
      },
    },
    status: {},
  },
];

/** The objects as etcd holds them, with what they are. */
export const dashboardAddOnObjects = (): readonly InitialObject[] =>
  withResources(OBJECTS.map((object) => applyDefaults(object)));
