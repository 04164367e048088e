apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data
  namespace: <<ns>>
spec:
  storageClassName: <<class>>
  accessModes: [<<mode>>]
  resources:
    requests:
      storage: <<size>>
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: <<app>>
  namespace: <<ns>>
spec:
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
