apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>> }
spec:
  replicas: <<replicas>>
  strategy: { type: Recreate }
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      containers:
        - name: app
          image: nginx:1.27
          resources: <<resources>>
