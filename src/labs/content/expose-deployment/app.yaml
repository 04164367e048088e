apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  replicas: 2
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      containers:
        - name: app
          image: kubeorrery/shop:1.0
          args: [catalogue]
          env: [{ name: PORT, value: '<<port>>' }]
          ports: [{ name: http, containerPort: <<port>> }]
---
apiVersion: v1
kind: Pod
metadata: { name: client, namespace: <<ns>> }
spec:
  containers:
    - { name: client, image: curlimages/curl:8.10.1, command: [sleep, infinity] }
