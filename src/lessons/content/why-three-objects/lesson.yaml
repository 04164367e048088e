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
steps:
  - question: why-three

  - say: you-write-one
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop }
    view: objects
    subjects: [deployments.apps/default/shop]

  - say: the-second
    chapter: control
    until: { object: "replicasets.apps/default/shop-*" }
    names: { first: metadata.name }
    view: objects
    subjects: ["replicasets.apps/default/{first}", "deployments.apps/default/shop~replicasets.apps/default/{first}"]

  - say: they-run
    replaces: [the-third]
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    view: objects
    subjects: ["replicasets.apps/default/{first}", "pods/default/{first}-*"]

  - predict: how-many-sets
    chapter: control
    choose: [1, 2]
    answer: { count: "replicasets.apps/default/shop-*", at: new-ones-run }
    wrong: { "1": not-changed }
    view: objects
    subjects: ["replicasets.apps/default/{first}"]

  - say: one-for-the-new
    do: { kubectl: "set image deployment/shop nginx=nginx:1.28" }
    until: { object: "replicasets.apps/default/shop-*", count: 2 }
    names: { second: metadata.name }
    view: objects
    subjects: ["replicasets.apps/default/{second}", "deployments.apps/default/shop~replicasets.apps/default/{second}"]

  - say: new-ones-run
    chapter: start
    until: { object: "replicasets.apps/default/{first}", has: { spec.replicas: 0 } }
    view: objects
    subjects: ["replicasets.apps/default/{first}", "replicasets.apps/default/{second}"]

  - break: take-the-middle-out
    chapter: control
    offer:
      - { text: delete-the-set, kubectl: "delete replicaset {second} --wait=false" }
    view: objects
    subjects: ["replicasets.apps/default/{second}"]

  - say: written-again
    until: { message: POST, from: "kube-controller-manager/*", about: "*replicasets*" }
    xray: { part: kube-controller-manager, about: "controller:deployment POST" }
    subjects: [compare, write]

  - say: three-again
    chapter: start
    until: { object: "replicasets.apps/default/{second}", has: { status.readyReplicas: 3 } }
    view: objects
    subjects: ["replicasets.apps/default/{second}", "pods/default/{second}-*"]

  - try: go-back
    numbered: no
    chapter: control
    until: { object: "pods/default/shop-*", count: 3 }
    hints: 3
    solution: { kubectl: "rollout undo deployment/shop" }
    view: objects
    subjects: ["replicasets.apps/default/{first}", "replicasets.apps/default/{second}"]

  - say: back-to-the-old
    until: { object: "replicasets.apps/default/{first}", has: { status.readyReplicas: 3 } }
    view: objects
    subjects: ["replicasets.apps/default/{first}", "pods/default/{first}-*"]

  - check: whose-pods
    choose: [0, 3]
    answer: { count: "pods/default/shop-*", has: { metadata.ownerReferences.0.kind: Deployment } }
    wrong: { "3": M22 }
    until: { gone: "pods/default/{second}-*" }
    subjects: [deployments.apps/default/shop, "field:spec.replicas", "pods/default/shop-*"]

  - say: owners
    numbered: no
    view: objects
    subjects: [deployments.apps/default/shop, "replicasets.apps/default/{first}", "pods/default/{first}-*"]

  - end: one-job-each
