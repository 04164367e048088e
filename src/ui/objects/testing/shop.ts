/** A small shop for tests: an Ingress, two Deployments, a StatefulSet and their configuration. */
const workload = (kind: string, name: string, replicas: number, container: string, rest = '') => `
apiVersion: apps/v1
kind: ${kind}
metadata: { name: ${name} }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers: [{ name: ${name}, image: "nginx:1.27", ${container} }]
  ${rest}`;

const service = (name: string, selected: string, rest = '') => `
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${selected} }, ports: [{ port: 80 }], ${rest} }`;

const path = (prefix: string, name: string) =>
  `{ path: ${prefix}, pathType: Prefix, backend: { service: { name: ${name}, port: { number: 80 } } } }`;

/** Service `api` has a typo in its selector. */
export const SHOP = [
  '{ apiVersion: v1, kind: ConfigMap, metadata: { name: web-config }, data: { A: "1", B: "2" } }',
  '{ apiVersion: v1, kind: Secret, metadata: { name: db-credentials }, stringData: { USER: shop } }',
  workload(
    'Deployment',
    'web',
    2,
    'resources: { requests: { cpu: 100m } }, envFrom: [{ configMapRef: { name: web-config } }]',
  ),
  workload('Deployment', 'api', 2, 'envFrom: [{ secretRef: { name: db-credentials } }]'),
  workload(
    'StatefulSet',
    'db',
    1,
    'envFrom: [{ secretRef: { name: db-credentials } }], volumeMounts: [{ name: data, mountPath: /data }]',
    `serviceName: db
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }`,
  ),
  service('web', 'web'),
  service('api', 'aip'),
  service('db', 'db', 'clusterIP: None'),
  `
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop }
spec:
  ingressClassName: nginx
  rules: [{ host: shop.example.com, http: { paths: [${path('/', 'web')}, ${path('/api', 'api')}] } }]`,
].join('\n---\n');
