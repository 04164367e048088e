minutes: 3
number: 4
exams: [cka/workloads, ckad/deployment]
after: [it-comes-back]
asks: [why-not-one, what-is-a-replicaset-for]
keywords: Deployment ReplicaSet ownerReferences pod-template-hash rollout undo
goal:
  - { object: deployments.apps/default/shop, has: { status.updatedReplicas: 3, status.readyReplicas: 3 } }
steps:
  - question: why-three

  - say: you-write-one
    view: objects
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop }
    lights: [kubectl]

  - say: the-second
    view: objects
    chapter: control
    until: { object: "replicasets.apps/default/shop-*" }
    names: { first: metadata.name }
    lights: ["kube-controller-manager/cp-1"]

  - say: the-third
    view: objects
    until: { object: "pods/default/{first}-*", count: 3 }
    lights: ["pods/default/shop-*"]

  - say: they-run
    view: objects
    chapter: start
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    lights: ["pods/default/shop-*"]

  - predict: how-many-sets
    view: objects
    chapter: control
    choose: [1, 2]
    answer: { count: "replicasets.apps/default/shop-*", at: new-ones-run }
    wrong: { "1": not-changed }

  - say: one-for-the-new
    view: objects
    do: { kubectl: "set image deployment/shop nginx=nginx:1.28" }
    until: { object: "replicasets.apps/default/shop-*", count: 2 }
    names: { second: metadata.name }
    lights: ["kube-controller-manager/cp-1"]

  - say: new-ones-run
    view: objects
    chapter: start
    until: { object: "replicasets.apps/default/{first}", has: { spec.replicas: 0 } }
    lights: ["pods/default/{second}-*"]

  - break: take-the-middle-out
    view: objects
    chapter: control
    offer:
      - { text: delete-the-set, kubectl: "delete replicaset {second} --wait=false" }

  - say: written-again
    view: objects
    until: { message: POST, from: "kube-controller-manager/*", about: "*replicasets*" }

  - say: three-again
    view: objects
    chapter: start
    until: { object: "replicasets.apps/default/{second}", has: { status.readyReplicas: 3 } }

  - try: go-back
    view: objects
    numbered: no
    chapter: control
    lights: ["pods/default/{second}-*"]
    hints: 3
    solution: { kubectl: "rollout undo deployment/shop" }

  - say: back-to-the-old
    view: objects
    until: { object: "replicasets.apps/default/{first}", has: { status.readyReplicas: 3 } }
    lights: ["pods/default/{first}-*"]

  - check: whose-pods
    view: objects
    choose: [0, 3]
    answer: { count: "pods/default/shop-*", has: { metadata.ownerReferences.0.kind: Deployment } }
    wrong: { "3": M22 }
    lights: ["pods/default/{first}-*"]

  - end: one-job-each
    view: objects
