minutes: 2
number: 16
topic: api
exams: [cka/troubleshooting, ckad/configuration]
after: [why-three-objects]
asks: [created-and-no-pods, what-is-a-quota]
keywords: ResourceQuota quota exceeded FailedCreate 403 admission
terms: [term-quota, term-admission, term-failed-create]
commands:
  - kubectl describe resourcequota
  - kubectl describe replicaset
  - kubectl get events --field-selector reason=FailedCreate
docs: https://kubernetes.io/docs/concepts/policy/resource-quotas/
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 4 } }
steps:
  - question: who-says-no

  - say: a-limit
    chapter: store
    do: { kubectl: "create quota small --hard=pods=2" }
    until: { object: resourcequotas/default/small, has: { status.hard.pods: "2" } }
    show: { yaml: resourcequotas/default/small, mark: [spec.hard], context: [status.used] }

  - predict: will-it-be-taken
    choose:
      - { value: "1", text: takes-it }
      - { value: "0", text: refuses-it }
    answer: { count: deployments.apps/default/shop, at: created }
    wrong: { "0": too-early }
    show: { yaml: resourcequotas/default/small, mark: [spec.hard], context: [status.used] }

  - say: created
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=4" }
    until: { prints: "created" }
    subjects: ["gate:request", "gate:response"]

  - say: refused
    chapter: control
    until: { message: "403", to: "kube-controller-manager/*" }
    xray: { part: kube-apiserver, about: "POST pods 403" }
    subjects: [client, "gate:admission", "gate:response"]

  - say: only-two
    chapter: start
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    xray: { part: kube-controller-manager, about: "controller:replicaset 403" }
    subjects: [desired, actual, missing]

  - say: where-it-stands
    chapter: control
    do: { kubectl: "describe replicaset" }
    until: { prints: "exceeded quota" }
    subjects: ["replicasets.apps/default/shop-*"]
    show: { output: "describe replicaset", mark: [exceeded quota] }

  - check: who-refused
    click: part
    answer: { sender: { message: "403", to: "kube-controller-manager/*" } }
    wrong: { kube-scheduler: never-saw-it, kube-controller-manager: it-asked, kubelet: never-saw-it }
    subjects: ["pods/default/shop-*"]

  - break: more-room
    chapter: store
    offer:
      - { text: allow-four, kubectl: "patch quota small --patch '{\"spec\":{\"hard\":{\"pods\":\"4\"}}}'" }
    show: { yaml: resourcequotas/default/small, mark: [spec.hard, status.used] }

  - say: it-is-allowed
    until: { object: resourcequotas/default/small, has: { spec.hard.pods: "4" } }
    xray: { part: kube-controller-manager, about: "controller:replicaset 403" }
    subjects: [backoff]

  - say: all-four
    numbered: no
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 4 } }
    subjects: ["pods/default/shop-*"]

  - end: ask-the-replicaset
