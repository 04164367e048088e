apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  replicas: 2
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      nodeSelector: { pool: <<selected>> }
      tolerations: [{ key: dedicated, value: <<pool>>, effect: <<effect>> }]
      containers:
        - { name: app, image: nginx:1.27, resources: { requests: { cpu: '<<cpu>>', memory: 128Mi } } }
