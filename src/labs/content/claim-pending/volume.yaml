apiVersion: v1
kind: PersistentVolume
metadata: { name: archive }
spec:
  storageClassName: manual
  capacity: { storage: 2Gi }
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  hostPath: { path: /mnt/archive }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: import }
spec:
  storageClassName: manual
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 2Gi } }
---
apiVersion: v1
kind: Pod
metadata: { name: import }
spec:
  restartPolicy: Never
  containers:
    - name: import
      image: busybox:1.37
      command: [sh, -c, echo order-<<order>> > /data/orders]
      volumeMounts: [{ name: data, mountPath: /data }]
  volumes: [{ name: data, persistentVolumeClaim: { claimName: import } }]
