kind: build
level: beginner
topic: storage
competencies: [cka/storage/claims, cka/storage/volume-types, ckad/design/volumes]
lesson: persistent-volumes
world: nodes-1+single-cp

vars:
  ns: [shop, store, market]
  app: [uploads, reports, invoices]
  size: [1Gi, 2Gi, 5Gi]

setup:
  - kubectl create namespace <<ns>>
  - kubectl -n <<ns>> create deployment <<app>> --image=nginx:1.27
starts-after: 15s

checks:
  volume:
    expect:
      object: persistentvolumes/<<app>>-pv
      has:
        spec.capacity.storage: <<size>>
        'spec.accessModes[*]': ReadWriteOnce
        spec.hostPath.path: [/mnt/<<app>>, /mnt/<<app>>/]
        spec.persistentVolumeReclaimPolicy: Retain
  claim:
    expect: { object: persistentvolumeclaims/<<ns>>/<<app>>, has: { status.phase: Bound, spec.volumeName: <<app>>-pv } }
  mounted:
    expect:
      object: deployments.apps/<<ns>>/<<app>>
      has: { 'spec.template.spec.volumes[*].persistentVolumeClaim.claimName': <<app>> }
      ready: true
  survives:
    weight: 2
    experiment:
      - kubectl -n <<ns>> exec deployment/<<app>> -- sh -c 'echo saved > /data/lab-check'
      - kubectl -n <<ns>> delete pods --all
    within: 20s
    expect: { run: kubectl -n <<ns>> exec deployment/<<app>> -- cat /data/lab-check, prints: saved }

solutions:
  - - &volume |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: <<app>>-pv }
      spec:
        storageClassName: manual
        capacity: { storage: <<size>> }
        accessModes: [ReadWriteOnce]
        persistentVolumeReclaimPolicy: Retain
        hostPath: { path: /mnt/<<app>> }
      EOF
    - |
      kubectl -n <<ns>> apply -f - <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { name: <<app>> }
      spec:
        storageClassName: manual
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: <<size>> } }
      EOF
    - &mount |
      kubectl -n <<ns>> patch deployment <<app>> -p '
      spec:
        template:
          spec:
            volumes: [{ name: data, persistentVolumeClaim: { claimName: <<app>> } }]
            containers: [{ name: nginx, volumeMounts: [{ name: data, mountPath: /data }] }]'
  - - *volume
    - |
      kubectl patch pv <<app>>-pv -p '{"spec":{"storageClassName":null}}'
      echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: <<app>>}, spec: {storageClassName: "",
        volumeName: <<app>>-pv, accessModes: [ReadWriteOnce], resources: {requests: {storage: 500Mi}}}}' | kubectl -n <<ns>> apply -f -
    - *mount
cheats:
  # The default StorageClass provisions another volume.
  - - *volume
    - |
      echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: <<app>>},
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}' | kubectl -n <<ns>> apply -f -
    - *mount
