minutes: 3
number: 37
exams: [cka/troubleshooting]
after: [it-comes-back]
asks: [dead-yet-running, why-so-late, stuck-in-terminating]
keywords: NotReady Lease eviction toleration taint node down failure Terminating stuck
goal:
  - { object: nodes/node-1, has: { status.conditions.3.status: "True" } }
  - { object: "pods/default/shop-*", count: 3 }
steps:
  - question: when-is-it-missed

  - say: one-each
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    lights: ["pods/default/shop-*"]

  - break: pull-the-plug
    offer:
      - { text: switch-it-off, power-off: node-1 }

  - say: nobody-knows
    until: { object: "pods/default/shop-*", has: { spec.nodeName: node-1 } }
    names: { pod: metadata.name }
    lights: [nodes/node-1]

  - say: not-ready
    chapter: control
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    lights: [nodes/node-1, "pods/default/{pod}", "kube-controller-manager/cp-1"]

  - predict: when-is-it-replaced
    choose:
      - { value: 0, text: at-once }
      - { value: 1, text: in-one }
      - { value: 5, text: in-five }
    answer: { minutes-since: not-ready, at: it-runs }
    wrong: { "0": M28, "1": M28 }
    lights: ["pods/default/{pod}"]

  - say: given-up
    until: { object: "pods/default/{pod}", has: { metadata.deletionTimestamp: "*" } }
    lights: ["kube-controller-manager/cp-1"]

  - say: replaced
    until: { object: "pods/default/shop-*", has: { status.phase: Pending } }
    names: { new: metadata.name }
    lights: ["kube-controller-manager/cp-1"]

  - say: it-runs
    chapter: start
    until: { object: "pods/default/{new}", has: { status.phase: Running } }
    names: { node: spec.nodeName }

  - check: how-many-known
    choose: [3, 4]
    answer: { count: "pods/default/shop-*" }
    wrong: { "3": still-listed }

  - say: power-again
    do: { heal: all }
    until: { object: nodes/node-1, has: { status.conditions.3.status: "True" } }

  - end: it-stays-there
    until: { gone: "pods/default/{pod}" }
