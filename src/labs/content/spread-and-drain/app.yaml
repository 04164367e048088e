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
          readinessProbe: { httpGet: { path: /, port: 80 }, periodSeconds: 5 }
---
apiVersion: v1
kind: Service
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  selector: { app: <<app>> }
  ports: [{ port: 80 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: thumbnailer, namespace: <<ns>> }
spec:
  selector: { matchLabels: { app: thumbnailer } }
  template:
    metadata: { labels: { app: thumbnailer } }
    spec:
      terminationGracePeriodSeconds: 2
      volumes: [{ name: scratch, emptyDir: {} }]
      containers:
        - name: worker
          image: busybox:1.37
          command: [sleep, infinity]
          volumeMounts: [{ name: scratch, mountPath: /scratch }]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: node-agent, namespace: <<ns>> }
spec:
  selector: { matchLabels: { app: node-agent } }
  template:
    metadata: { labels: { app: node-agent } }
    spec:
      containers: [{ name: agent, image: busybox:1.37, command: [sleep, infinity] }]
