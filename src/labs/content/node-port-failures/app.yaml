apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>> }
spec:
  selector: { matchLabels: { app: <<app>>, role: server } }
  template:
    metadata: { labels: { app: <<app>>, role: server } }
    spec:
      nodeSelector: { kubernetes.io/hostname: node-2 }
      containers: [{ name: nginx, image: 'nginx:1.27', ports: [{ containerPort: 80 }] }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: worker }
spec:
  selector: { matchLabels: { app: <<app>>, role: worker } }
  template:
    metadata: { labels: { app: <<app>>, role: worker } }
    spec:
      containers: [{ name: worker, image: 'busybox:1.37', command: [sleep, infinity] }]
---
apiVersion: v1
kind: Service
metadata: { name: <<app>> }
spec:
  type: NodePort
  externalTrafficPolicy: <<policy>>
  selector: { <<selector>> }
  ports: [{ port: 80, nodePort: <<actual-port>> }]
