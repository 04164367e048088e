apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>> }
spec:
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      containers:
        - name: app
          image: hashicorp/http-echo:1.0
          args: [-text=ok]
          ports: [{ name: http, containerPort: 5678 }]
---
apiVersion: v1
kind: Service
metadata: { name: <<app>> }
spec:
  selector: { app: <<app>> }
  ports: [{ name: http, port: 80, targetPort: http }]
---
apiVersion: v1
kind: Pod
metadata: { name: client }
spec:
  containers:
    - { name: curl, image: curlimages/curl:8.10.1, command: [sleep, infinity] }
