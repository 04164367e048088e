apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  replicas: <<total>>
  selector: { matchLabels: { app: <<app>>, track: stable } }
  template:
    metadata: { labels: { app: <<app>>, track: stable } }
    spec:
      containers: [{ name: web, image: hashicorp/http-echo:1.0, args: [-text=v1], ports: [{ containerPort: 5678 }] }]
---
apiVersion: v1
kind: Service
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  selector: { app: <<app>>, track: stable }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: v1
kind: Pod
metadata: { name: client, namespace: <<ns>> }
spec:
  containers:
    - { name: client, image: curlimages/curl:8.10.1, command: [sleep, infinity] }
