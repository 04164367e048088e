minutes: 2
number: 16
exams: [cka/troubleshooting, ckad/configuration]
after: [why-three-objects]
asks: [created-and-no-pods, what-is-a-quota]
keywords: ResourceQuota quota exceeded FailedCreate 403 admission
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 4 } }
steps:
  - question: who-says-no

  - say: a-limit
    chapter: store
    do: { kubectl: "create quota small --hard=pods=2" }
    until: { object: resourcequotas/default/small, has: { status.hard.pods: "2" } }

  - predict: will-it-be-taken
    choose:
      - { value: "1", text: takes-it }
      - { value: "0", text: refuses-it }
    answer: { count: deployments.apps/default/shop, at: created }
    wrong: { "0": too-early }

  - say: created
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=4" }
    until: { prints: "created" }
    lights: [kubectl]

  - say: refused
    chapter: control
    until: { message: "403", to: "kube-controller-manager/*" }

  - say: only-two
    chapter: start
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    lights: ["pods/default/shop-*"]

  - say: where-it-stands
    chapter: control
    do: { kubectl: "describe replicaset" }
    until: { prints: "exceeded quota" }
    lights: [kubectl]

  - check: who-refused
    click: part
    answer: { sender: { message: "403", to: "kube-controller-manager/*" } }
    wrong: { kube-scheduler: never-saw-it, kube-controller-manager: it-asked, kubelet: never-saw-it }

  - break: more-room
    chapter: store
    offer:
      - { text: allow-four, kubectl: "patch quota small --patch '{\"spec\":{\"hard\":{\"pods\":\"4\"}}}'" }

  - say: it-is-allowed
    until: { object: resourcequotas/default/small, has: { spec.hard.pods: "4" } }

  - end: ask-the-replicaset
