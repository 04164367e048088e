/** Manifests of many kinds and styles, with the fields that a step might choose. */
export interface OddManifest {
  readonly text: string;
  readonly fields: readonly string[];
  readonly object?: string;
}

const WEB = `# The app, and what it needs.
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  log.level: debug   # or info
  nginx.conf: |
    server {
      listen 80;
      root \${ROOT};
      index index.html;
    }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront-frontend-web }
spec:
  replicas: 12
  selector: { matchLabels: { app.kubernetes.io/name: web, tier: frontend } }
  template:
    metadata: { labels: { app.kubernetes.io/name: web, tier: frontend } }
    spec:
      containers: [{ name: web, image: "docker.io/library/nginx:1.27", envFrom: [{ configMapRef: { name: settings } }], resources: { requests: { cpu: 10m } } }]
`;

export const ODD_MANIFESTS: Readonly<Record<string, OddManifest>> = {
  'two-documents': { text: WEB, fields: ['data.log.level', 'data.nginx.conf'] },
  'flow-style': {
    text: WEB,
    object: 'Deployment',
    fields: [
      'spec.replicas',
      'spec.selector',
      'spec.template.metadata.labels',
      'spec.template.spec.containers.0.image',
      'spec.template.spec.containers.0.resources.requests.cpu',
    ],
  },
  'cron-job': {
    text: `apiVersion: batch/v1
kind: CronJob
metadata:
  name: report
spec:
  # Every minute.
  schedule: "* * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: report
            image: busybox:1.36
            command: [sh, -c, "echo done; sleep 600"]
`.replaceAll('\n', '\r\n'),
    fields: [
      'spec.schedule',
      'spec.jobTemplate.spec.template.spec.containers[0].image',
      'spec.jobTemplate.spec.template.spec.containers[0].command',
    ],
  },
  autoscaler: {
    text: `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: web
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: storefront-frontend-web
  minReplicas: 2
  maxReplicas: 20
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: { type: Utilization, averageUtilization: 50 }
`,
    fields: [
      'spec.scaleTargetRef.name',
      'spec.minReplicas',
      'spec.maxReplicas',
      'spec.metrics.0.resource.target.averageUtilization',
    ],
  },
  claim: {
    text: `apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
`,
    fields: ['spec.accessModes', 'spec.resources.requests.storage'],
  },
  json: {
    text: '{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}, "stringData": {"password": "open sesame"}}',
    fields: ['kind', 'stringData.password'],
  },
  'pending-pod': {
    text: `apiVersion: v1
kind: Pod
metadata:
  name: gpu-job
  labels:
    team: ml
spec:
  nodeSelector:
    gpu: "true"
  containers:
    - name: main
      image: nginx:1.27
`,
    fields: ['metadata.labels', 'spec.nodeSelector', 'spec.containers'],
  },
  policy: {
    text: `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: isolate
spec:
  podSelector:
    matchLabels:
      tier: fronted
  policyTypes: [Ingress]
`,
    fields: ['spec.podSelector', 'spec.policyTypes'],
  },
  'cluster-scoped': {
    text: `value: 1000
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: important
`,
    fields: ['value'],
  },
};

/** A lesson file that applies each of them in a step of its name. */
export function oddManifestLesson(): string {
  const steps = Object.entries(ODD_MANIFESTS).map(([id, { text, ...choice }]) => ({
    say: id,
    do: { kubectl: `apply -f ${id}.yaml`, files: { [`${id}.yaml`]: text } },
    wait: id === 'cron-job' ? '70s' : '15s',
    manifest: { file: `${id}.yaml`, ...choice },
  }));
  const question = { choose: [1], answer: { count: 'nodes/*' } };
  const plan = {
    minutes: 5,
    goal: [{ object: 'nodes/node-1' }],
    steps: [
      { question: 'q' },
      { predict: 'p', ...question },
      ...steps,
      { check: 'c', ...question },
      { break: 'b', offer: [{ text: 'o', kubectl: 'get pods' }] },
      { end: 'e' },
    ],
  };
  const ids = ['q', 'p', 'p.after', 'c', 'c.after', 'b', 'o', 'e', ...Object.keys(ODD_MANIFESTS)];
  return `${JSON.stringify(plan)}\n--- en\n# Manifests\n\nof many kinds\n${ids.map((id) => `\n## ${id}\n${id}?\n`).join('')}`;
}
