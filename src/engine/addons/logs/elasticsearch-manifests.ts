/** Elasticsearch in a namespace of its own: three members that find each other by a headless Service, with a volume each, and a template for an index a day. */
import { applyDefaults } from '../../../kube/schema/defaults/defaults.ts';
import { type InitialObject, withResources } from '../../../kube/kinds/first-objects.ts';
import type { KubeObject } from '../../../kube/json/value.ts';

const ELASTICSEARCH_IMAGE = 'docker.elastic.co/elasticsearch/elasticsearch:9.2.3';
const CURL_IMAGE = 'curlimages/curl:8.17.0';

const NAME = 'elasticsearch';
const HEADLESS = `${NAME}-headless`;
const namespace = 'logging';
const MEMBERS = 3;
const labels = { 'app.kubernetes.io/name': NAME };
const metadata = { name: NAME, namespace, labels };
const HTTP = 9200;
const TRANSPORT = 9300;

/** Logs are looked for by exact words but for the message; every document has a copy on a second member. */
const TEMPLATE = {
  index_patterns: ['logs-*', 'logstash-*', 'filebeat-*'],
  priority: 200,
  template: {
    settings: { number_of_shards: 1, number_of_replicas: 1, refresh_interval: '1s' },
    mappings: {
      dynamic_templates: [
        { strings: { match_mapping_type: 'string', mapping: { type: 'keyword', ignore_above: 1024 } } },
      ],
      properties: { '@timestamp': { type: 'date' }, message: { type: 'text' } },
    },
  },
};

const SETTINGS: Readonly<Record<string, string>> = {
  'cluster.name': 'logs',
  'discovery.seed_hosts': HEADLESS,
  'cluster.initial_master_nodes': Array.from({ length: MEMBERS }, (_, i) => `${NAME}-${i}`).join(','),
  'xpack.security.enabled': 'false',
};

const CONTAINER = {
  name: NAME,
  image: ELASTICSEARCH_IMAGE,
  imagePullPolicy: 'IfNotPresent',
  env: Object.entries(SETTINGS).map(([name, value]) => ({ name, value })),
  ports: [
    { name: 'http', containerPort: HTTP, protocol: 'TCP' },
    { name: 'transport', containerPort: TRANSPORT, protocol: 'TCP' },
  ],
  readinessProbe: { httpGet: { path: '/', port: 'http' }, periodSeconds: 5 },
  resources: { requests: { cpu: '200m', memory: '1Gi' } },
  volumeMounts: [{ name: 'data', mountPath: '/usr/share/elasticsearch/data' }],
};

/** `until` it has worked: the members may not have a master yet. */
const PUT_TEMPLATE = `until curl -fsS -X PUT -H 'Content-Type: application/json' -d "$(cat /templates/logs.json)" http://${NAME}:${HTTP}/_index_template/logs; do sleep 2; done`;

const serviceOf = (
  name: string,
  clusterIp: string,
  port: readonly [string, number],
  more: object,
): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { ...metadata, name },
  spec: {
    clusterIP: clusterIp,
    clusterIPs: [clusterIp],
    ipFamilies: ['IPv4'],
    ipFamilyPolicy: 'SingleStack',
    ports: [{ name: port[0], port: port[1], protocol: 'TCP', targetPort: port[0] }],
    selector: labels,
    ...more,
  },
  status: { loadBalancer: {} },
});

const OBJECTS: readonly KubeObject[] = [
  {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: namespace, labels: { 'kubernetes.io/metadata.name': namespace } },
    spec: { finalizers: ['kubernetes'] },
    status: { phase: 'Active' },
  },
  serviceOf(NAME, '10.96.0.93', ['http', HTTP], {}),
  // Members that are not ready yet have to find each other to become ready.
  serviceOf(HEADLESS, 'None', ['transport', TRANSPORT], { publishNotReadyAddresses: true }),
  {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { ...metadata, generation: 1 },
    spec: { maxUnavailable: 1, selector: { matchLabels: labels } },
    status: {},
  },
  {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { ...metadata, generation: 1 },
    spec: {
      replicas: MEMBERS,
      serviceName: HEADLESS,
      podManagementPolicy: 'Parallel',
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          containers: [CONTAINER],
          affinity: {
            podAntiAffinity: {
              preferredDuringSchedulingIgnoredDuringExecution: [
                {
                  weight: 100,
                  podAffinityTerm: {
                    topologyKey: 'kubernetes.io/hostname',
                    labelSelector: { matchLabels: labels },
                  },
                },
              ],
            },
          },
        },
      },
      volumeClaimTemplates: [
        {
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          metadata: { name: 'data' },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '10Gi' } } },
          status: { phase: 'Pending' },
        },
      ],
    },
    status: { replicas: 0 },
  },
  {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { ...metadata, name: 'index-templates' },
    data: { 'logs.json': JSON.stringify(TEMPLATE, null, 2) },
  },
  {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'index-templates', namespace, generation: 1 },
    spec: {
      ttlSecondsAfterFinished: 10,
      template: {
        metadata: {},
        spec: {
          restartPolicy: 'OnFailure',
          containers: [
            {
              name: 'put',
              image: CURL_IMAGE,
              imagePullPolicy: 'IfNotPresent',
              command: ['sh', '-c', PUT_TEMPLATE],
              volumeMounts: [{ name: 'templates', mountPath: '/templates' }],
            },
          ],
          volumes: [{ name: 'templates', configMap: { name: 'index-templates' } }],
        },
      },
    },
    status: {},
  },
];

/** The objects as etcd holds them, with what they are. */
export const logsAddOnObjects = (): readonly InitialObject[] =>
  withResources(OBJECTS.map((object) => applyDefaults(object)));
