/** What the operator keeps for a Prometheus: a StatefulSet, what its Pods read, and a Service for them. Models pkg/prometheus/server (operator.go, statefulset.go, rules.go). */
import { encodeBase64 } from '../../../../base/encoding/base64.ts';
import { fnv1a32 } from '../../../../base/hashing/hash.ts';
import { prometheusSelects } from '../../../../protocol/addons/prometheus-operator/chain.ts';
import type {
  PodMonitor,
  Prometheus,
  PrometheusRule,
  ServiceMonitor,
} from '../../../../protocol/addons/prometheus-operator/objects.ts';
import { controllerReference } from '../../../../kube/api/owner-references.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { configurationOf } from './configuration.ts';

/** By this the operator finds what it has made. */
export const MANAGED_BY = { 'app.kubernetes.io/managed-by': 'prometheus-operator' } as const;
/** Says of which settings a StatefulSet was made. */
export const INPUT_HASH = 'prometheus-operator-input-hash';
const DEFAULT_IMAGE = 'prom/prometheus';
const DEFAULT_VERSION = 'v3.16.0';
const FOLDER = '/etc/prometheus';
/** One for all Prometheuses of a namespace. */
const GOVERNING = 'prometheus-operated';

/** What there is to choose from. */
export interface AvailableResources {
  readonly serviceMonitors: Iterable<ServiceMonitor>;
  readonly podMonitors: Iterable<PodMonitor>;
  readonly rules: Iterable<PrometheusRule>;
  readonly labelsOfNamespace: (name: string) => Readonly<Record<string, string>> | undefined;
}

export interface Desired {
  readonly secret: KubeObject;
  readonly rules: KubeObject;
  readonly service: KubeObject;
  readonly statefulSet: KubeObject;
  /** How many of each kind it takes: for people. */
  readonly taken: { readonly serviceMonitors: number; readonly podMonitors: number; readonly rules: number };
}

const nameOf = ({ metadata }: KubeObject): string => `${metadata.namespace}-${metadata.name}`;

function podTemplate(
  prometheus: Prometheus,
  labels: Readonly<Record<string, string>>,
  rulesName: string,
): object {
  const { metadata, spec = {} } = prometheus;
  const { image = `${DEFAULT_IMAGE}:${spec.version ?? DEFAULT_VERSION}`, resources } = spec;
  return {
    metadata: { labels, annotations: { 'kubectl.kubernetes.io/default-container': 'prometheus' } },
    spec: {
      serviceAccountName: spec.serviceAccountName ?? 'default',
      terminationGracePeriodSeconds: 600,
      containers: [
        {
          name: 'prometheus',
          image,
          args: [
            `--config.file=${FOLDER}/config/prometheus.yaml`,
            '--web.enable-lifecycle',
            '--enable-feature=auto-reload-config',
          ],
          ports: [{ name: 'web', containerPort: 9090, protocol: 'TCP' }],
          readinessProbe: { httpGet: { path: '/-/ready', port: 'web' } },
          ...(resources === undefined ? {} : { resources }),
          volumeMounts: [
            { name: 'config', mountPath: `${FOLDER}/config`, readOnly: true },
            { name: rulesName, mountPath: `${FOLDER}/rules/${rulesName}` },
          ],
        },
      ],
      volumes: [
        { name: 'config', secret: { secretName: `prometheus-${metadata.name}` } },
        { name: rulesName, configMap: { name: rulesName } },
      ],
    },
  };
}

/** What should be there for a Prometheus; a pure function of it and of what it may take. */
export function desiredFor(prometheus: Prometheus, offered: AvailableResources): Desired {
  const { metadata, spec = {} } = prometheus;
  const own = { namespace: metadata.namespace, ownerReferences: [controllerReference(prometheus)] };
  const name = `prometheus-${metadata.name}`;
  const rulesName = `${name}-rulefiles-0`;
  const labels = {
    ...MANAGED_BY,
    'app.kubernetes.io/instance': metadata.name ?? '',
    'app.kubernetes.io/name': 'prometheus',
    'operator.prometheus.io/name': metadata.name ?? '',
    prometheus: metadata.name ?? '',
  };
  const taken = <T extends KubeObject>(
    kind: Parameters<typeof prometheusSelects>[1],
    objects: Iterable<T>,
  ): readonly T[] =>
    [...objects].filter((object) => prometheusSelects(prometheus, kind, object, offered.labelsOfNamespace));
  const serviceMonitors = taken('serviceMonitor', offered.serviceMonitors);
  const podMonitors = taken('podMonitor', offered.podMonitors);
  const rules = taken('rule', offered.rules);
  const text = configurationOf(
    prometheus,
    serviceMonitors,
    podMonitors,
    `${FOLDER}/rules/${rulesName}/*.yaml`,
  );
  const template = podTemplate(prometheus, labels, rulesName);
  const setSpec = {
    replicas: spec.replicas ?? 1,
    serviceName: GOVERNING,
    podManagementPolicy: 'Parallel',
    selector: { matchLabels: labels },
    template,
  };
  return {
    secret: {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { ...own, name, labels: MANAGED_BY },
      type: 'Opaque',
      data: { 'prometheus.yaml': encodeBase64(text) },
    },
    rules: {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { ...own, name: rulesName, labels: MANAGED_BY },
      // JSON is YAML, too.
      data: Object.fromEntries(
        rules.map((rule) => [
          `${nameOf(rule)}.yaml`,
          `${JSON.stringify({ groups: rule.spec?.groups ?? [] }, null, 2)}\n`,
        ]),
      ),
    },
    service: {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: {
        name: GOVERNING,
        namespace: metadata.namespace,
        labels: { ...MANAGED_BY, 'operated-prometheus': 'true' },
      },
      spec: {
        clusterIP: 'None',
        ports: [{ name: 'web', port: 9090, targetPort: 'web' }],
        selector: { 'app.kubernetes.io/name': 'prometheus' },
      },
    },
    statefulSet: {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: {
        ...own,
        name,
        labels,
        annotations: { [INPUT_HASH]: String(fnv1a32(JSON.stringify(setSpec))) },
      },
      spec: setSpec,
    },
    taken: { serviceMonitors: serviceMonitors.length, podMonitors: podMonitors.length, rules: rules.length },
  };
}
