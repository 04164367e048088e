minutes: 5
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
  - { gone: "persistentvolumes/*" }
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
    show:
      yaml: persistentvolumeclaims/default/db-data
      mark: [spec.accessModes, spec.resources.requests.storage]
      context: [spec.storageClassName]

  - say: the-class
    show:
      yaml: storageclasses.storage.k8s.io/local-path
      mark: [provisioner]
      context: [reclaimPolicy, volumeBindingMode]

  - predict: claim-status
    chapter: control
    choose: [Bound, Pending]
    answer: { field: status.phase, of: persistentvolumeclaims/default/db-data, at: waits-for-a-pod }
    wrong: { Bound: not-immediate }
    show:
      yaml: persistentvolumeclaims/default/db-data
      mark: [spec.storageClassName]
      context: [spec.accessModes, spec.resources.requests.storage]

  - say: waits-for-a-pod
    do: { terminal: "sleep 10; kubectl get pvc" }
    until: { prints: Pending }
    show:
      - { output: get pvc, mark: [Pending] }
      - { events: persistentvolumeclaims/default/db-data, mark: [WaitForFirstConsumer] }

  - say: provisioned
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
    until: { object: deployments.apps/default/db, has: { status.readyReplicas: 1 } }
    subjects: ["pods/default/db-*", persistentvolumeclaims/default/db-data, "persistentvolumes/*"]

  - say: mounted
    until: { object: "pods/default/db-*", has: { status.phase: Running } }
    names: { pod: metadata.name, node: spec.nodeName }
    xray: { part: kubelet, view: volumes, about: "pods/default/{pod}" }
    subjects: ["volume:data"]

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
    xray: { part: kube-scheduler, view: decision }
    subjects: [rejected]

  - check: delete-the-claim
    chapter: control
    choose:
      - { value: "1", text: volume-stays }
      - { value: "0", text: volume-is-deleted }
    answer: { count: "persistentvolumes/*", at: reclaimed }
    wrong: { "1": only-with-retain }
    subjects: [persistentvolumeclaims/default/db-data, "persistentvolumes/*"]

  - say: reclaimed
    do: { terminal: "kubectl delete deployment/db pvc/db-data; sleep 5; kubectl get pv" }
    until: { prints: No resources found }
    show:
      - { output: get pv, mark: [No resources found] }
      - { yaml: storageclasses.storage.k8s.io/local-path, mark: [reclaimPolicy] }

  - end: claim-owns-the-data
