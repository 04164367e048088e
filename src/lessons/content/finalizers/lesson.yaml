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
steps:
  - question: why-terminating

  - say: claim-in-use
    chapter: store
    do:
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
    subjects: [persistentvolumeclaims/default/db-data, "field:status", pods/default/db]

  - predict: is-it-deleted
    choose:
      - { value: "0", text: it-is-gone }
      - { value: "1", text: it-stays }
    answer: { count: persistentvolumeclaims/default/db-data, at: only-marked }
    wrong: { "0": accepted-is-not-removed }
    subjects: [persistentvolumeclaims/default/db-data, "field:status", pods/default/db]

  - say: only-marked
    replaces: [two-fields]
    do: { kubectl: "delete pvc db-data --wait=false" }
    until: { prints: deleted }
    subjects: [persistentvolumeclaims/default/db-data, "field:status", "field:metadata.deletionTimestamp", "field:metadata.finalizers", pods/default/db]

  - break: release-the-claim
    chapter: control
    offer:
      - { text: delete-the-pod, kubectl: "delete pod db --wait=false" }
    subjects: [persistentvolumeclaims/default/db-data, "field:status", "field:metadata.deletionTimestamp", "field:metadata.finalizers", pods/default/db]

  - say: finalizer-removed
    until: { message: "200", to: "kube-controller-manager/*", about: persistentvolumeclaims/default/db-data }
    subjects: [persistentvolumeclaims/default/db-data, "field:metadata.finalizers", kube-controller-manager]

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
    until: { object: configmaps/staging/settings }
    subjects: [configmaps/staging/settings, "field:metadata.namespace", "field:metadata.finalizers"]

  - say: namespace-stuck
    do: { kubectl: "delete namespace staging --wait=false" }
    until: { object: namespaces/staging, has: { status.conditions.4.status: "True" } }
    show: { yaml: namespaces/staging, mark: [status.conditions.4.message] }
    subjects: [namespaces/staging, configmaps/staging/settings]

  - check: does-force-help
    choose:
      - { value: "0", text: it-is-gone }
      - { value: "1", text: it-stays }
    answer: { count: configmaps/staging/settings, at: force-fails }
    wrong: { "0": only-the-grace-period }
    subjects: [configmaps/staging/settings, "field:status", "field:metadata.deletionTimestamp", "field:metadata.finalizers"]

  - say: force-fails
    do: { kubectl: "delete configmap settings -n staging --force --wait=false" }
    until: { prints: "force deleted" }
    show: { output: "--force", mark: [force deleted] }
    subjects: [configmaps/staging/settings, "field:status", "field:metadata.deletionTimestamp", "field:metadata.finalizers"]

  - try: remove-it
    hints: 3
    solution: { kubectl: "patch configmap settings -n staging -p '{\"metadata\":{\"finalizers\":null}}'" }
    subjects: [configmaps/staging/settings, "field:status", "field:metadata.deletionTimestamp", "field:metadata.finalizers"]

  - say: namespace-gone
    until: { gone: namespaces/staging }
    subjects: [namespaces/staging, configmaps/staging/settings, kube-controller-manager]

  - end: find-the-controller
