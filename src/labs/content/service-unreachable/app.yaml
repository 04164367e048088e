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
        - name: web
          image: nginx:1.27
          ports: [{ name: http, containerPort: 80 }]
          readinessProbe: { httpGet: { path: <<probe-path>>, port: http }, periodSeconds: 5 }
---
apiVersion: v1
kind: Service
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  selector: { app: <<selector>> }
  ports: [{ port: 80, targetPort: <<target-port>> }]
---
apiVersion: v1
kind: Pod
metadata: { name: client, namespace: <<ns>> }
spec:
  containers:
    - { name: client, image: curlimages/curl:8.10.1, command: [sleep, infinity] }
