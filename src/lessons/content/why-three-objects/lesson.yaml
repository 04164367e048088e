minutes: 3
number: 4
topic: workloads
exams: [cka/workloads, ckad/deployment]
after: [it-comes-back]
asks: [why-not-one, what-is-a-replicaset-for]
keywords: Deployment ReplicaSet ownerReferences pod-template-hash rollout undo
terms: [term-deployment, term-replicaset, term-template, term-owner]
commands:
  - kubectl create deployment shop --image=nginx:1.27 --replicas=3
  - kubectl set image deployment/shop nginx=nginx:1.28
  - kubectl get deployments,replicasets,pods -l app=shop
  - kubectl rollout undo deployment/shop
docs: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
goal:
  - { object: deployments.apps/default/shop, has: { status.updatedReplicas: 3, status.readyReplicas: 3 } }
setup:
  - do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop }
steps:
  - question: why-three
    replaces: [you-write-one]
    subjects: ["owners:deployments.apps/default/shop", "hide:roles"]

  - say: the-second
    chapter: control
    until: { object: "replicasets.apps/default/shop-*" }
    names: { first: metadata.name }
    subjects: ["owners:deployments.apps/default/shop", "hide:roles"]

  - say: they-run
    replaces: [the-third]
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    subjects: ["owners:deployments.apps/default/shop", "hide:roles"]

  - predict: how-many-sets
    chapter: control
    choose: [1, 2]
    answer: { count: "replicasets.apps/default/shop-*", at: new-ones-run }
    wrong: { "1": not-changed }
    subjects: ["owners:deployments.apps/default/shop", "hide:roles", "if:deployments.apps/default/shop=nginx:1.28"]

  - say: one-for-the-new
    do: { kubectl: "set image deployment/shop nginx=nginx:1.28" }
    until: { object: "replicasets.apps/default/shop-*", count: 2 }
    names: { second: metadata.name }
    wait: 1s
    subjects: ["owners:deployments.apps/default/shop", "hide:roles"]

  - say: new-ones-run
    chapter: start
    until: { object: "replicasets.apps/default/{first}", has: { spec.replicas: 0 } }
    wait: 3s
    subjects: ["owners:deployments.apps/default/shop", "hide:roles"]

  - break: take-the-middle-out
    chapter: control
    offer:
      - { text: delete-the-set, kubectl: "delete replicaset {second} --wait=false" }
    subjects: ["owners:deployments.apps/default/shop", "hide:roles", "if:replicasets.apps/default/{second}=deleted"]

  - say: owner-deleted
    numbered: no
    until: { gone: "replicasets.apps/default/{second}" }
    subjects: ["owners:deployments.apps/default/shop", "hide:roles"]

  - say: written-again
    replaces: [three-again, { step: go-back, numbered: no }, back-to-the-old]
    chapter: start
    until: { object: "replicasets.apps/default/{second}", has: { status.readyReplicas: 3 } }
    wait: 2s
    subjects: ["owners:deployments.apps/default/shop", "hide:roles"]

  - check: whose-pods
    choose: [0, 3]
    answer: { count: "pods/default/shop-*", has: { metadata.ownerReferences.0.kind: Deployment } }
    wrong: { "3": M22 }
    subjects: ["owners:deployments.apps/default/shop", "hide:roles", "hide:owners"]

  - end: one-job-each
    replaces: [{ step: owners, numbered: no }]
    subjects: ["owners:deployments.apps/default/shop"]
