minutes: 6
number: 24b
exams: [cka/storage, ckad/design]
after: [how-the-scheduler-chooses]
asks: [pv-or-pvc, claim-is-pending]
keywords: PersistentVolume PersistentVolumeClaim StorageClass storage provisioner WaitForFirstConsumer reclaimPolicy
terms: [term-volume, term-claim, term-storage-class, term-reclaim-policy]
commands:
  - kubectl get storageclass
  - kubectl get pv,pvc -A
  - kubectl describe pvc NAME
docs: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
goal:
  - { gone: persistentvolumeclaims/default/db-data }
steps:
  - question: where-data-lives

  - say: the-claim
    do:
      kubectl: apply -f data.yaml
      files:
        data.yaml: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: db-data }
          spec:
            accessModes: [ReadWriteOnce]
            resources: { requests: { storage: 1Gi } }
    until: { object: persistentvolumeclaims/default/db-data }
    subjects: [persistentvolumeclaims/default/db-data, "field:spec.resources.requests.storage", "field:spec.accessModes", "field:spec.storageClassName"]

  - say: the-class
    subjects: [storageclasses.storage.k8s.io/local-path, "field:provisioner", "field:reclaimPolicy"]

  - predict: claim-status
    chapter: control
    choose: [Bound, Pending]
    answer: { field: status.phase, of: persistentvolumeclaims/default/db-data, at: waits-for-a-pod }
    wrong: { Bound: not-immediate }
    subjects: [persistentvolumeclaims/default/db-data, "field:spec.resources.requests.storage", "field:spec.storageClassName", "nodes/*"]

  - say: waits-for-a-pod
    do: { terminal: "sleep 10; kubectl get pvc" }
    until: { prints: Pending }
    show: { events: persistentvolumeclaims/default/db-data, mark: [WaitForFirstConsumer] }
    subjects: [persistentvolumeclaims/default/db-data, "field:status", "field:spec.volumeName"]

  - say: provisioned
    replaces: [mounted]
    names: { pod: metadata.name, node: spec.nodeName }
    chapter: start
    do:
      kubectl: apply -f db.yaml
      files:
        db.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: db }
          spec:
            strategy: { type: Recreate }
            selector: { matchLabels: { app: db } }
            template:
              metadata: { labels: { app: db } }
              spec:
                containers:
                  - name: db
                    image: redis:7
                    volumeMounts: [{ name: data, mountPath: /data }]
                volumes:
                  - name: data
                    persistentVolumeClaim: { claimName: db-data }
    until: { object: "pods/default/db-*", has: { status.phase: Running } }
    subjects: [persistentvolumeclaims/default/db-data, "field:status", "field:spec.volumeName", "pods/default/db-*", "persistentvolumes/*", "pod-field:spec.containers.0.volumeMounts.0.mountPath"]

  - say: written
    do: { kubectl: "exec {pod} -- sh -c 'echo order-42 > /data/orders; cat /data/orders'" }
    until: { prints: order-42 }
    show: { output: "echo order-42", mark: [order-42] }
    subjects: ["pods/default/{pod}", "persistentvolumes/*"]

  - say: data-survives
    do: { terminal: "kubectl delete pod {pod}; sleep 10; kubectl exec deploy/db -- cat /data/orders" }
    until: { prints: order-42 }
    show: { output: delete pod, mark: [order-42] }
    subjects: ["pods/default/db-*", "persistentvolumes/*"]

  - break: another-node
    chapter: choose
    offer:
      - { text: drain-button, kubectl: "drain {node}" }
    subjects: ["nodes/{node}", "pods/default/db-*"]

  - say: tied-to-a-node
    until: { state: unschedulable, chart: scheduling-cycle, about: "pods/default/db-*" }
    subjects: ["pods/default/db-*", "persistentvolumes/*", verdicts]

  - check: delete-the-claim
    chapter: control
    choose:
      - { value: "1", text: volume-stays }
      - { value: "0", text: volume-is-deleted }
    answer: { count: "persistentvolumes/*", at: reclaimed }
    wrong: { "1": only-with-retain }
    names: { volume: { field: spec.volumeName, of: persistentvolumeclaims/default/db-data } }
    subjects: [persistentvolumeclaims/default/db-data, "field:status", "field:spec.volumeName", "persistentvolumes/*"]

  - say: reclaimed
    do: { terminal: "kubectl delete deployment/db pvc/db-data; sleep 5; kubectl get pv" }
    until: { prints: No resources found }
    subjects: ["persistentvolumes/{volume}", "field:status", "nodes/{node}"]

  - say: shared-volume
    numbered: no
    chapter: start
    do:
      kubectl: apply -f shared.yaml
      files:
        shared.yaml: |
          apiVersion: v1
          kind: PersistentVolume
          metadata: { name: shared }
          spec:
            capacity: { storage: 1Gi }
            accessModes: [ReadWriteMany]
            hostPath: { path: /mnt/shared }
          ---
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: uploads }
          spec:
            storageClassName: ""
            accessModes: [ReadWriteMany]
            resources: { requests: { storage: 1Gi } }
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web }
          spec:
            selector: { matchLabels: { app: web } }
            template:
              metadata: { labels: { app: web } }
              spec:
                containers:
                  - name: web
                    image: nginx:1.27
                    volumeMounts: [{ name: uploads, mountPath: /uploads }]
                volumes:
                  - name: uploads
                    persistentVolumeClaim: { claimName: uploads }
    until: { object: "pods/default/web-*", has: { status.phase: Running } }
    names: { first: spec.nodeName }
    subjects: [persistentvolumes/shared, "field:spec.nodeAffinity", "pods/default/web-*"]

  - say: follows-the-pod
    numbered: no
    do: { terminal: "kubectl drain {first}; kubectl rollout status deployment/web" }
    until: { prints: successfully rolled out }
    subjects: [persistentvolumes/shared, "field:spec.nodeAffinity", "pods/default/web-*", "nodes/{first}"]

  - end: claim-owns-the-data
