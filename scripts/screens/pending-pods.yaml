# Each app stays Pending among the first page's apps, once node-3 is tainted.
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  nodeSelector: { disk: ssd }
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - { labelSelector: { matchLabels: { app: cache } }, topologyKey: kubernetes.io/hostname }
  containers:
    - { name: web, image: "nginx:1.27", resources: { requests: { cpu: 1500m, memory: 1Gi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop, labels: { app: shop } }
spec:
  replicas: 5
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 2
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: shop } }
      containers:
        - { name: shop, image: "nginx:1.27", resources: { requests: { cpu: 100m } } }
---
apiVersion: v1
kind: Pod
metadata: { name: search, labels: { app: search } }
spec:
  containers:
    - { name: search, image: "nginx:1.27", resources: { requests: { cpu: 250m, memory: 4Gi } } }
---
apiVersion: v1
kind: Pod
metadata: { name: backup, labels: { app: backup } }
spec:
  volumes:
    - { name: data, persistentVolumeClaim: { claimName: archive } }
  containers:
    - name: backup
      image: nginx:1.27
      resources: { requests: { cpu: 500m } }
      volumeMounts: [{ name: data, mountPath: /data }]
