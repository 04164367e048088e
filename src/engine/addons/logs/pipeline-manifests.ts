/** The way of logs from a container to Elasticsearch: Filebeat on every node, as its manifest for Kubernetes installs it, and one Logstash. */
import { applyDefaults } from '../../../kube/schema/defaults/defaults.ts';
import { type InitialObject, withResources } from '../../../kube/kinds/first-objects.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { BEATS_PORT } from '../../wires/beats.ts';

const namespace = 'logging';
const RBAC = 'rbac.authorization.k8s.io';
const VERSION = '9.2.3';

/** Its own namespace is left out: what a shipper says of its work would come back to it as more work. */
const FILEBEAT_YML = `filebeat.inputs:
- type: filestream
  id: kubernetes-container-logs
  paths: [/var/log/containers/*.log]
  parsers:
  - container: ~
  prospector.scanner:
    fingerprint.enabled: false
    symlinks: true
    exclude_files: ['_${namespace}_']
  file_identity.native: ~
name: \${NODE_NAME}
processors:
- add_kubernetes_metadata:
    host: \${NODE_NAME}
    matchers:
    - logs_path: { logs_path: /var/log/containers/ }
queue.mem:
  events: 3200
  flush.timeout: 1s
output.logstash:
  hosts: ['logstash:${BEATS_PORT}']
`;

const PIPELINE = `input {
  beats {
    port => ${BEATS_PORT}
  }
}

filter {
  # Lines of web servers become fields, and get the time that they tell.
  if [message] =~ /^\\S+ \\S+ \\S+ \\[/ {
    grok {
      match => { "message" => "%{COMBINEDAPACHELOG}" }
    }
    date {
      match => ["timestamp", "dd/MMM/yyyy:HH:mm:ss Z"]
      remove_field => ["timestamp"]
    }
  } else if [message] =~ /^\\{/ {
    json {
      source => "message"
      target => "json"
      skip_on_invalid_json => true
    }
  } else {
    grok {
      match => { "message" => "\\b%{LOGLEVEL:[log][level]}\\b" }
      tag_on_failure => []
    }
  }
  mutate {
    lowercase => ["[log][level]"]
    remove_field => ["event"]
  }
}

output {
  elasticsearch {
    hosts => ["http://elasticsearch:9200"]
    index => "logs-%{+YYYY.MM.dd}"
  }
}
`;

const LOGSTASH_YML = `config.reload.automatic: true
`;

const metaOf = (name: string) => ({ name, namespace, labels: { 'app.kubernetes.io/name': name } });
const selectorOf = (name: string) => ({ 'app.kubernetes.io/name': name });

const FILEBEAT: readonly KubeObject[] = [
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata: metaOf('filebeat') },
  {
    apiVersion: `${RBAC}/v1`,
    kind: 'ClusterRole',
    metadata: { name: 'filebeat' },
    rules: [
      { apiGroups: [''], resources: ['namespaces', 'pods', 'nodes'], verbs: ['get', 'watch', 'list'] },
      { apiGroups: ['apps'], resources: ['replicasets'], verbs: ['get', 'list', 'watch'] },
      { apiGroups: ['batch'], resources: ['jobs'], verbs: ['get', 'list', 'watch'] },
    ],
  },
  {
    apiVersion: `${RBAC}/v1`,
    kind: 'ClusterRoleBinding',
    metadata: { name: 'filebeat' },
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: 'filebeat' },
    subjects: [{ kind: 'ServiceAccount', name: 'filebeat', namespace }],
  },
  {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: metaOf('filebeat'),
    data: { 'filebeat.yml': FILEBEAT_YML },
  },
  {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { ...metaOf('filebeat'), generation: 1 },
    spec: {
      selector: { matchLabels: selectorOf('filebeat') },
      template: {
        metadata: { labels: selectorOf('filebeat') },
        spec: {
          serviceAccountName: 'filebeat',
          terminationGracePeriodSeconds: 30,
          containers: [
            {
              name: 'filebeat',
              image: `docker.elastic.co/beats/filebeat:${VERSION}`,
              imagePullPolicy: 'IfNotPresent',
              args: ['-c', '/etc/filebeat/filebeat.yml', '-e'],
              env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
              resources: { requests: { cpu: '100m', memory: '100Mi' }, limits: { memory: '200Mi' } },
              securityContext: { runAsUser: 0 },
              volumeMounts: [
                { name: 'config', mountPath: '/etc/filebeat', readOnly: true },
                { name: 'data', mountPath: '/usr/share/filebeat/data' },
                { name: 'varlog', mountPath: '/var/log', readOnly: true },
              ],
            },
          ],
          volumes: [
            { name: 'config', configMap: { name: 'filebeat' } },
            { name: 'varlog', hostPath: { path: '/var/log' } },
            // How far it has read outlives its Pod.
            { name: 'data', hostPath: { path: '/var/lib/filebeat-data', type: 'DirectoryOrCreate' } },
          ],
        },
      },
    },
    status: {
      currentNumberScheduled: 0,
      numberMisscheduled: 0,
      desiredNumberScheduled: 0,
      numberReady: 0,
    },
  },
];

const LOGSTASH: readonly KubeObject[] = [
  {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: metaOf('logstash'),
    data: { 'logstash.yml': LOGSTASH_YML },
  },
  {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: metaOf('logstash-pipeline'),
    data: { 'logstash.conf': PIPELINE },
  },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: metaOf('logstash'),
    spec: {
      clusterIP: '10.96.0.94',
      clusterIPs: ['10.96.0.94'],
      ipFamilies: ['IPv4'],
      ipFamilyPolicy: 'SingleStack',
      ports: [{ name: 'beats', port: BEATS_PORT, protocol: 'TCP', targetPort: 'beats' }],
      selector: selectorOf('logstash'),
    },
    status: { loadBalancer: {} },
  },
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { ...metaOf('logstash'), generation: 1 },
    spec: {
      selector: { matchLabels: selectorOf('logstash') },
      template: {
        metadata: { labels: selectorOf('logstash') },
        spec: {
          containers: [
            {
              name: 'logstash',
              image: `docker.elastic.co/logstash/logstash:${VERSION}`,
              imagePullPolicy: 'IfNotPresent',
              ports: [
                { name: 'beats', containerPort: BEATS_PORT, protocol: 'TCP' },
                { name: 'api', containerPort: 9600, protocol: 'TCP' },
              ],
              readinessProbe: { httpGet: { path: '/', port: 'api' } },
              resources: { requests: { cpu: '200m', memory: '1Gi' } },
              volumeMounts: [
                { name: 'pipeline', mountPath: '/usr/share/logstash/pipeline' },
                {
                  name: 'config',
                  mountPath: '/usr/share/logstash/config/logstash.yml',
                  subPath: 'logstash.yml',
                },
              ],
            },
          ],
          volumes: [
            { name: 'pipeline', configMap: { name: 'logstash-pipeline' } },
            { name: 'config', configMap: { name: 'logstash' } },
          ],
        },
      },
    },
    status: {},
  },
];

/** The objects as etcd holds them, with what they are. The namespace is not among them. */
export const logShippingObjects = (): readonly InitialObject[] =>
  withResources([...FILEBEAT, ...LOGSTASH].map((object) => applyDefaults(object)));
