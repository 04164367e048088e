minutes: 4
number: 18b
topic: api
exams: [cka/troubleshooting, cka/storage]
after: [between-you-and-etcd]
asks: [stuck-terminating, delete-hangs, may-i-remove-it]
keywords: finalizer finalizers deletionTimestamp Terminating stuck namespace PVC pvc-protection force delete 终结器 删不掉
terms: [term-finalizer, term-deletion-timestamp, term-pvc-protection]
commands:
  - kubectl get pvc NAME -o jsonpath='{.metadata.finalizers}'
  - kubectl get namespace NAME -o jsonpath='{.status.conditions}'
  - kubectl explain pod.metadata.finalizers
docs: https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/
goal:
  - { gone: persistentvolumeclaims/default/db-data }
  - { gone: namespaces/staging }
setup:
  - do:
      kubectl: apply -f db.yaml
      files:
        db.yaml: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata:
            name: db-data
          spec:
            accessModes: [ReadWriteOnce]
            resources: { requests: { storage: 1Gi } }
          ---
          apiVersion: v1
          kind: Pod
          metadata:
            name: db
          spec:
            containers:
              - name: db
                image: redis:7
                volumeMounts: [{ name: data, mountPath: /data }]
            volumes:
              - name: data
                persistentVolumeClaim: { claimName: db-data }
    until: { object: pods/default/db, has: { status.phase: Running } }
steps:
  - question: why-terminating
    replaces: [claim-in-use]
    subjects: ["finalizers:persistentvolumeclaims/default/db-data", "hide:locks", "hide:request", "if:persistentvolumeclaims/default/db-data=deleted"]

  - predict: is-it-deleted
    chapter: store
    choose:
      - { value: "0", text: it-is-gone }
      - { value: "1", text: it-stays }
    answer: { count: persistentvolumeclaims/default/db-data, at: only-marked }
    wrong: { "0": accepted-is-not-removed }
    subjects: ["finalizers:persistentvolumeclaims/default/db-data", "hide:locks", "hide:request", "with:command=delete pvc db-data", "if:persistentvolumeclaims/default/db-data=deleted"]

  - say: only-marked
    replaces: [two-fields]
    do: { kubectl: "delete pvc db-data --wait=false" }
    until: { prints: deleted }
    wait: 10s
    subjects: ["finalizers:persistentvolumeclaims/default/db-data"]

  - break: release-the-claim
    chapter: control
    offer:
      - { text: delete-the-pod, kubectl: "delete pod db --wait=false" }
    subjects: ["finalizers:persistentvolumeclaims/default/db-data", "hide:request", "with:command=delete pod db"]

  - say: finalizer-removed
    until: { message: "200", to: "kube-controller-manager/*", about: persistentvolumeclaims/default/db-data }
    subjects: ["finalizers:persistentvolumeclaims/default/db-data"]

  - say: no-controller
    do:
      kubectl: apply -f staging.yaml
      files:
        staging.yaml: |
          apiVersion: v1
          kind: Namespace
          metadata:
            name: staging
          ---
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: settings
            namespace: staging
            finalizers: [example.com/backup]
    until: { prints: configmap/settings created }
    subjects: ["finalizers:configmaps/staging/settings"]

  - say: namespace-stuck
    do: { kubectl: "delete namespace staging --wait=false" }
    until: { object: namespaces/staging, has: { status.conditions.4.status: "True" } }
    wait: 60s
    subjects: ["finalizers:configmaps/staging/settings"]

  - check: does-force-help
    choose:
      - { value: "0", text: it-is-gone }
      - { value: "1", text: it-stays }
    answer: { count: configmaps/staging/settings, at: force-fails }
    wrong: { "0": only-the-grace-period }
    subjects: ["finalizers:configmaps/staging/settings", "hide:request", "with:command=delete configmap settings -n staging --force"]

  - say: force-fails
    do: { kubectl: "delete configmap settings -n staging --force --wait=false" }
    until: { prints: "force deleted" }
    wait: 30s
    subjects: ["finalizers:configmaps/staging/settings"]

  - try: remove-it
    hints: 3
    solution: { kubectl: "patch configmap settings -n staging -p '{\"metadata\":{\"finalizers\":null}}'" }
    subjects: ["finalizers:configmaps/staging/settings", "hide:request"]

  - say: namespace-gone
    until: { gone: namespaces/staging }
    subjects: ["finalizers:configmaps/staging/settings"]

  - end: find-the-controller
    subjects: ["recall:only-marked"]
