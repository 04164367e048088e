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
setup:
  - do: { kubectl: "create quota small --hard=pods=2" }
    until: { object: resourcequotas/default/small, has: { status.hard.pods: "2" } }
steps:
  - question: who-says-no
    replaces: [a-limit]
    subjects: ["quota:resourcequotas/default/small", "hide:request"]

  - predict: will-it-be-taken
    chapter: store
    choose:
      - { value: "1", text: takes-it }
      - { value: "0", text: refuses-it }
    answer: { count: deployments.apps/default/shop, at: created }
    wrong: { "0": too-early }
    subjects: ["quota:resourcequotas/default/small", "hide:request", "with:command=create deployment shop … --replicas=4"]

  - say: created
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=4" }
    until: { prints: "created" }
    subjects: ["quota:resourcequotas/default/small"]

  - say: refused
    chapter: control
    until: { message: "403", to: "kube-controller-manager/*" }
    wait: 1s
    subjects: ["quota:resourcequotas/default/small", "hide:missing", "hide:events"]

  - check: only-two
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    choose:
      - { value: "2", text: two-pending }
      - { value: "0", text: none-pending }
    answer: { count: "pods/default/*", has: { status.phase: Pending } }
    wrong: { "2": never-stored }
    subjects: ["quota:resourcequotas/default/small", "hide:missing", "hide:events", "hide:request", "hide:output", "with:command=get pods"]

  - say: where-it-stands
    replaces: [who-refused]
    do: { kubectl: "describe replicaset" }
    until: { prints: "exceeded quota" }
    subjects: ["quota:resourcequotas/default/small"]

  - break: more-room
    chapter: store
    offer:
      - { text: allow-four, kubectl: "patch quota small --patch '{\"spec\":{\"hard\":{\"pods\":\"4\"}}}'" }
    subjects: ["quota:resourcequotas/default/small"]

  - say: it-is-allowed
    until: { prints: patched }
    subjects: ["quota:resourcequotas/default/small"]

  - say: all-four
    numbered: no
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 4 } }
    subjects: ["quota:resourcequotas/default/small"]

  - end: ask-the-replicaset
    subjects: ["recall:where-it-stands"]
