apiVersion: v1
kind: ResourceQuota
metadata: { name: compute }
spec:
  hard: { pods: 20, requests.cpu: 2, requests.memory: 2Gi }
---
apiVersion: v1
kind: LimitRange
metadata: { name: defaults }
spec:
  limits: [{ type: Container, defaultRequest: { cpu: 10m, memory: 16Mi } }]
---
apiVersion: v1
kind: Secret
metadata: { name: db-credentials }
stringData: { password: <<password>> }
---
apiVersion: v1
kind: Secret
metadata: { name: api-credentials }
stringData: { password: <<api-password>> }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: api-config }
data: { DB_HOST: db, DB_NAME: orders, DB_USER: shop }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: web-config }
data:
  default.conf: |
    server {
      listen 80;
      location /healthz { return 200 "ok\n"; }
      location / {
        proxy_pass http://<<upstream>>;
        proxy_connect_timeout 4s;
      }
    }
---
apiVersion: v1
kind: Service
metadata: { name: db }
spec:
  selector: { app: db }
  ports: [{ name: postgres, port: 5432 }]
---
apiVersion: v1
kind: Service
metadata: { name: api }
spec:
  selector: { app: <<api-selector>> }
  ports: [{ name: http, port: 80, targetPort: <<api-target-port>> }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ name: http, port: 80 }]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: db-data }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
        - name: postgres
          image: postgres:17-alpine
          env:
            - { name: POSTGRES_USER, value: shop }
            - { name: POSTGRES_DB, value: orders }
            - name: POSTGRES_PASSWORD
              valueFrom: { secretKeyRef: { name: db-credentials, key: password } }
          ports: [{ name: postgres, containerPort: 5432 }]
          readinessProbe: { tcpSocket: { port: postgres }, periodSeconds: 5 }
          resources: { requests: { cpu: 100m }, limits: { memory: <<db-memory>> } }
          volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: db-data } }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: api }
spec:
  replicas: 2
  selector: { matchLabels: { app: api } }
  template:
    metadata: { labels: { app: api } }
    spec:
      containers:
        - name: api
          image: kubeorrery/shop:1.0
          args: [orders]
          envFrom: [{ configMapRef: { name: api-config } }]
          env:
            - name: DB_PASSWORD
              valueFrom: { secretKeyRef: { name: api-credentials, key: <<secret-key>> } }
          ports: [{ name: http, containerPort: 8080 }]
          readinessProbe: { httpGet: { path: /healthz, port: <<probe-port>> }, periodSeconds: 5 }
          resources: { requests: { cpu: <<api-cpu>>, memory: 32Mi }, limits: { memory: 64Mi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      nodeSelector: { kubernetes.io/arch: <<arch>> }
      containers:
        - name: nginx
          image: nginx:<<web-tag>>
          ports: [{ name: http, containerPort: 80 }]
          readinessProbe: { httpGet: { path: /healthz, port: http }, periodSeconds: 5 }
          resources: { requests: { cpu: 50m, memory: 32Mi }, limits: { memory: 64Mi } }
          volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }]
      volumes: [{ name: config, configMap: { name: web-config } }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web }
spec:
  ingressClassName: <<class>>
  rules:
    - host: <<ns>>.example.com
      http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: web, port: { number: <<backend-port>> } } } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: web }
spec:
  podSelector: { matchLabels: { app: web } }
  ingress:
    - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: <<ingress-ns>> } } }]
      ports: [{ port: 80 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: api }
spec:
  podSelector: { matchLabels: { app: api } }
  ingress:
    - from: [{ podSelector: { matchLabels: { app: web } } }]
      ports: [{ port: 8080 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: db }
spec:
  podSelector: { matchLabels: { app: db } }
  ingress:
    - from: [{ podSelector: { matchLabels: { app: <<db-client>> } } }]
      ports: [{ port: 5432 }]
