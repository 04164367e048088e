minutes: 4
number: 25
topic: workloads
exams: [cka/workloads, cka/storage]
after: [it-comes-back, node-unplugged]
asks: [when-a-statefulset, why-no-new-one]
keywords: StatefulSet PersistentVolumeClaim headless Service ordinal Terminating volumeClaimTemplates
terms: [term-stateful-set, term-ordinal, term-claim-templates, term-headless]
commands:
  - kubectl get statefulsets,pvc -A
  - kubectl get pods -L apps.kubernetes.io/pod-index
  - kubectl explain statefulset.spec.volumeClaimTemplates
docs: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
goal:
  - { object: statefulsets.apps/default/db, has: { status.readyReplicas: 3 } }
setup:
  - do:
      kubectl: apply -f db.yaml
      files:
        db.yaml: |
          apiVersion: v1
          kind: Service
          metadata: { name: db }
          spec:
            clusterIP: None
            selector: { app: db }
            ports: [{ port: 6379 }]
          ---
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: { name: db }
          spec:
            serviceName: db
            replicas: 3
            selector: { matchLabels: { app: db } }
            template:
              metadata: { labels: { app: db } }
              spec:
                containers:
                  - name: db
                    image: redis:7
                    volumeMounts: [{ name: data, mountPath: /data }]
            volumeClaimTemplates:
              - metadata: { name: data }
                spec:
                  accessModes: [ReadWriteOnce]
                  resources: { requests: { storage: 1Gi } }
    until: { object: pods/default/db-0, has: { status.phase: Running } }
steps:
  - question: what-is-kept
    replaces: [the-first]
    subjects: ["ordinals:statefulsets.apps/default/db", "if:pods/default/db-0=deleted"]

  - say: one-by-one
    until: { object: statefulsets.apps/default/db, has: { status.readyReplicas: 3 } }
    subjects: ["ordinals:statefulsets.apps/default/db"]

  - predict: who-comes-then
    chapter: control
    choose: [db-1, db-3]
    answer: { field: metadata.name, of: "pods/default/{new}", at: same-name }
    wrong: { db-3: like-a-deployment }
    subjects: ["ordinals:statefulsets.apps/default/db", pods/default/db-1, "with:next", "if:pods/default/db-1=deleted"]

  - say: first-it-ends
    do: { kubectl: "delete pod db-1 --wait=false" }
    until: { object: pods/default/db-1, has: { metadata.deletionTimestamp: "*" } }
    subjects: ["ordinals:statefulsets.apps/default/db", pods/default/db-1]

  - say: same-name
    replaces: [same-disk]
    chapter: start
    until: { object: "pods/default/db-*", has: { status.phase: Pending } }
    names: { new: metadata.name, disk: spec.volumes.0.persistentVolumeClaim.claimName }
    wait: 3s
    subjects: ["ordinals:statefulsets.apps/default/db", pods/default/db-1]

  - break: pull-the-plug
    chapter: control
    offer:
      - { text: switch-it-off, power-off: node-2 }
    subjects: ["ordinals:statefulsets.apps/default/db", "if:host:*:node-2=stopped"]

  - say: who-was-there
    until: { object: "pods/default/db-*", has: { spec.nodeName: node-2 } }
    names: { lost: metadata.name }
    wait: 120s
    subjects: ["ordinals:statefulsets.apps/default/db"]

  - check: how-many-now
    replaces: [marked]
    until: { object: "pods/default/{lost}", has: { metadata.deletionTimestamp: "*" } }
    choose: [2, 3]
    answer: { field: status.readyReplicas, of: statefulsets.apps/default/db, at: still-two }
    wrong: { "3": not-replaced }
    subjects: ["ordinals:statefulsets.apps/default/db", "hide:replacement"]

  - say: still-two
    wait: 60s
    subjects: ["ordinals:statefulsets.apps/default/db", "pods/default/{lost}"]

  - say: recreated
    numbered: no
    do: { heal: all }
    until: { object: statefulsets.apps/default/db, has: { status.readyReplicas: 3 } }
    subjects: ["ordinals:statefulsets.apps/default/db", "pods/default/{lost}"]

  - end: it-is-back
    subjects: ["recall:still-two"]
