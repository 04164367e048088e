minutes: 3
number: 38
exams: [cka/troubleshooting]
after: [it-comes-back]
asks: [drain-hangs, would-violate]
keywords: drain cordon PodDisruptionBudget eviction stuck
goal:
  - { object: "pods/default/shop-*", has: { status.phase: Running } }
steps:
  - question: may-they-just-go

  - say: one-each
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    lights: ["pods/default/shop-*"]

  - say: the-budget
    do: { kubectl: "create poddisruptionbudget shop --selector=app=shop --min-available=3" }
    until: { object: poddisruptionbudgets.policy/default/shop, has: { status.currentHealthy: 3 } }
    lights: ["pods/default/shop-*"]

  - predict: will-it-go
    choose:
      - { value: "0", text: it-goes }
      - { value: "1", text: it-stays }
    answer: { count: "pods/default/shop-*", has: { spec.nodeName: node-1 }, at: asks-again }
    wrong: { "0": no-new-one-first }
    lights: [nodes/node-1]

  - say: closed
    do: { kubectl: "drain node-1" }
    until: { object: nodes/node-1, has: { spec.unschedulable: true } }

  - say: refused
    until: { message: "429", to: kubectl, about: "pods/default/shop-*" }

  - say: asks-again
    until: { message: POST, from: kubectl, about: "*/eviction" }

  - break: make-room
    offer:
      - { text: one-more, kubectl: "scale deployment shop --replicas=4", session: t2 }
      - { text: want-less, kubectl: "patch poddisruptionbudget shop --patch '{\"spec\":{\"minAvailable\":2}}'", session: t2 }

  - say: may-go
    until: { message: "201", to: kubectl, about: "pods/default/shop-*" }
    names: { pod: metadata.name }

  - say: empty
    until: { prints: "node/node-1 drained" }
    lights: [nodes/node-1]

  - check: who-said-no
    click: part
    answer: { sender: { message: "429" } }
    wrong: { kube-controller-manager: only-counts, kubelet: only-stops, kube-scheduler: only-places }

  - end: open-it-again
