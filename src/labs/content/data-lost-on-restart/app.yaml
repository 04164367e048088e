apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: <<app>> }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>> }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      containers:
        - name: app
          image: nginx:1.27
          volumeMounts: [{ name: data, mountPath: <<mount>> }]
      volumes: [{ name: data, <<source>> }]
