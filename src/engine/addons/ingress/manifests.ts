/**
 * ingress-nginx as its manifest for bare metal installs it (deploy/static/provider/baremetal), without the admission webhook's objects, and with the Gateway API, which the model's controller also implements.
 * The same objects are there as texts for `kubectl apply` and as what etcd holds where a world begins with them.
 */
import { lookupTable } from '../../../base/lookup.ts';
import type { Definition } from '../../../kube/schema/custom-resources/definition.ts';
import { resourcesOfDefinition } from '../../../kube/schema/custom-resources/custom-resources.ts';
import { applyDefaults } from '../../../kube/schema/defaults/defaults.ts';
import { type InitialObject, withResources } from '../../../kube/kinds/first-objects.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { establishedDefinition } from '../established-crd.ts';
import { gatewayDefinitions } from './gateway-api/definitions.ts';
import { INGRESS_IMAGE, INGRESS_VERSION } from './image.ts';
import { BUILT_IN_LABELS as selector } from './ingress-nginx/built-in.ts';

const NAME = 'ingress-nginx';
const CONTROLLER = 'ingress-nginx-controller';
const RBAC = 'rbac.authorization.k8s.io';
const GATEWAY_API = 'gateway.networking.k8s.io';
const CONTROLLER_NAME = 'k8s.io/ingress-nginx';
const READ = ['get', 'list', 'watch'];
const labels = {
  ...selector,
  'app.kubernetes.io/part-of': NAME,
  'app.kubernetes.io/version': INGRESS_VERSION,
};

const may = (
  group: string,
  resources: readonly string[],
  verbs: readonly string[],
  names?: readonly string[],
) => ({
  apiGroups: [group],
  resources,
  verbs,
  ...(names ? { resourceNames: names } : {}),
});

/** What it may do in every namespace, and what in its own besides. */
const SHARED_RULES = [
  may('', ['services'], READ),
  may('networking.k8s.io', ['ingresses', 'ingressclasses'], READ),
  may('networking.k8s.io', ['ingresses/status'], ['update']),
  may('discovery.k8s.io', ['endpointslices'], READ),
  may('', ['events'], ['create', 'patch']),
];
const GATEWAY_KINDS = ['gatewayclasses', 'gateways', 'httproutes'];
const CLUSTER_RULES = [
  may('', ['configmaps', 'endpoints', 'nodes', 'pods', 'secrets', 'namespaces'], ['list', 'watch']),
  may('', ['nodes'], ['get']),
  may('coordination.k8s.io', ['leases'], ['list', 'watch']),
  may(GATEWAY_API, [...GATEWAY_KINDS, 'referencegrants'], READ),
  may(
    GATEWAY_API,
    GATEWAY_KINDS.map((plural) => `${plural}/status`),
    ['update'],
  ),
  ...SHARED_RULES,
];
const OWN_RULES = [
  may('', ['namespaces'], ['get']),
  may('', ['configmaps', 'pods', 'secrets', 'endpoints'], READ),
  may('coordination.k8s.io', ['leases'], ['get', 'update'], ['ingress-nginx-leader']),
  may('coordination.k8s.io', ['leases'], ['create']),
  ...SHARED_RULES,
];

const PROBE = {
  httpGet: { path: '/healthz', port: 10_254, scheme: 'HTTP' },
  initialDelaySeconds: 10,
  periodSeconds: 10,
  successThreshold: 1,
  timeoutSeconds: 1,
};
const fromField = (name: string, fieldPath: string) => ({ name, valueFrom: { fieldRef: { fieldPath } } });

const CONTAINER = {
  name: 'controller',
  image: INGRESS_IMAGE,
  imagePullPolicy: 'IfNotPresent',
  args: [
    '/nginx-ingress-controller',
    '--election-id=ingress-nginx-leader',
    `--controller-class=${CONTROLLER_NAME}`,
    '--ingress-class=nginx',
    `--configmap=$(POD_NAMESPACE)/${CONTROLLER}`,
  ],
  env: [fromField('POD_NAME', 'metadata.name'), fromField('POD_NAMESPACE', 'metadata.namespace')],
  ports: [
    { containerPort: 80, name: 'http', protocol: 'TCP' },
    { containerPort: 443, name: 'https', protocol: 'TCP' },
  ],
  livenessProbe: { ...PROBE, failureThreshold: 5 },
  readinessProbe: { ...PROBE, failureThreshold: 3 },
  resources: { requests: { cpu: '100m', memory: '90Mi' } },
  securityContext: {
    allowPrivilegeEscalation: false,
    capabilities: { add: ['NET_BIND_SERVICE'], drop: ['ALL'] },
    readOnlyRootFilesystem: false,
    runAsGroup: 82,
    runAsNonRoot: true,
    runAsUser: 101,
    seccompProfile: { type: 'RuntimeDefault' },
  },
};

/** Where the nodes answer for it; the real manifest leaves the choice to the cluster. */
const NODE_PORTS = { http: 30_080, https: 30_443 } as const;
const portOf = (name: keyof typeof NODE_PORTS, port: number) => ({
  name,
  appProtocol: name,
  port,
  protocol: 'TCP',
  targetPort: name,
  nodePort: NODE_PORTS[name],
});

const role = (kind: 'Role' | 'ClusterRole', rules: readonly object[]): readonly KubeObject[] => {
  const metadata = { name: NAME, labels, ...(kind === 'Role' ? { namespace: NAME } : {}) };
  const apiVersion = `${RBAC}/v1`;
  return [
    { apiVersion, kind, metadata, rules },
    {
      apiVersion,
      kind: `${kind}Binding`,
      metadata,
      roleRef: { apiGroup: RBAC, kind, name: NAME },
      subjects: [{ kind: 'ServiceAccount', name: NAME, namespace: NAME }],
    },
  ];
};

const OBJECTS: readonly KubeObject[] = [
  {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: NAME, labels: { 'app.kubernetes.io/name': NAME } },
  },
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: NAME, namespace: NAME, labels } },
  ...role('Role', OWN_RULES),
  ...role('ClusterRole', CLUSTER_RULES),
  { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: CONTROLLER, namespace: NAME, labels } },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: CONTROLLER, namespace: NAME, labels },
    spec: {
      type: 'NodePort',
      ipFamilies: ['IPv4'],
      ipFamilyPolicy: 'SingleStack',
      ports: [portOf('http', 80), portOf('https', 443)],
      selector,
    },
  },
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: CONTROLLER, namespace: NAME, labels },
    spec: {
      minReadySeconds: 0,
      revisionHistoryLimit: 10,
      selector: { matchLabels: selector },
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
      template: {
        metadata: { labels },
        spec: {
          containers: [CONTAINER],
          dnsPolicy: 'ClusterFirst',
          nodeSelector: { 'kubernetes.io/os': 'linux' },
          serviceAccountName: NAME,
          terminationGracePeriodSeconds: 300,
        },
      },
    },
  },
  {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'IngressClass',
    metadata: { name: 'nginx', labels },
    spec: { controller: CONTROLLER_NAME },
  },
];

const GATEWAY_CLASS: KubeObject = {
  apiVersion: `${GATEWAY_API}/v1`,
  kind: 'GatewayClass',
  metadata: { name: 'nginx', labels },
  spec: { controllerName: CONTROLLER_NAME },
};

/** YAML, of which JSON is a part, one document an object. */
const manifestOf = (objects: readonly KubeObject[]) =>
  objects.map((object) => `${JSON.stringify(object, null, 2)}\n`).join('---\n');

/** For `kubectl apply -f`. */
export const ingressAddOnManifest = (): string => manifestOf([...OBJECTS, GATEWAY_CLASS]);

/** To be applied before: without its definition there are no GatewayClasses. */
export const gatewayApiManifest = (): string => manifestOf(gatewayDefinitions());

/** What kube-apiserver would have added when somebody had applied them. */
const STORED: Readonly<Record<string, (object: KubeObject) => KubeObject>> = lookupTable({
  Namespace: (object) => ({ ...object, spec: { finalizers: ['kubernetes'] }, status: { phase: 'Active' } }),
  Service: (object) => ({
    ...object,
    spec: { ...(object['spec'] as object), clusterIP: '10.96.0.80', clusterIPs: ['10.96.0.80'] },
    status: { loadBalancer: {} },
  }),
  Deployment: (object) => ({ ...object, metadata: { ...object.metadata, generation: 1 }, status: {} }),
  IngressClass: (object) => ({ ...object, metadata: { ...object.metadata, generation: 1 } }),
});

function gatewayObjects(): readonly InitialObject[] {
  const definitions = gatewayDefinitions().map((each) =>
    establishedDefinition(applyDefaults(each) as Definition),
  );
  const metadata = { ...GATEWAY_CLASS.metadata, generation: 1 };
  const classes = definitions
    .flatMap(resourcesOfDefinition)
    .filter(({ kind, version }) => kind === GATEWAY_CLASS.kind && version === 'v1')
    .map((resource) => ({ resource, object: { ...GATEWAY_CLASS, metadata } }));
  return [...withResources(definitions), ...classes];
}

/** The objects as etcd holds them, with what they are. */
export const ingressAddOnObjects = (): readonly InitialObject[] => [
  ...withResources(OBJECTS.map((object) => applyDefaults(STORED[object.kind]?.(object) ?? object))),
  ...gatewayObjects(),
];
