apiVersion: v1
kind: Pod
metadata: { name: edge-proxy }
spec:
  nodeSelector: { kubernetes.io/hostname: <<node>> }
  containers:
    - { name: proxy, image: nginx:1.27, ports: [{ containerPort: 80, hostPort: <<proxy-port>> }] }
