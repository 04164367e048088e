apiVersion: v1
kind: Pod
metadata: { name: db, namespace: <<ns>>, labels: { app: db } }
spec:
  containers:
    - { name: redis, image: 'redis:7.4-alpine' }
    - { name: admin, image: 'hashicorp/http-echo:1.0', args: [-text=admin, '-listen=:9000'] }
