minutes: 4
number: 23b
topic: scheduling
exams: [cka/workloads, cka/troubleshooting]
after: [how-the-scheduler-chooses]
asks: [new-node-stays-empty, move-a-pod]
keywords: rebalance reschedule descheduler uneven nodeName immutable
terms: [term-node-name, term-replacement, term-rollout-restart, term-descheduler]
commands:
  - kubectl get pods -o wide --sort-by=.spec.nodeName
  - kubectl get pods -A --field-selector spec.nodeName=NODE
  - kubectl rollout restart deployment/NAME
docs: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
goal:
  - { object: deployments.apps/default/web, has: { status.readyReplicas: 6 } }
setup:
  - do: { terminal: "kubectl cordon node-3; kubectl create deployment web --image=nginx:1.27 --replicas=6" }
    until: { object: "pods/default/web-*", has: { status.phase: Running }, count: 6 }
    names: { pod: metadata.name, node: spec.nodeName }
steps:
  - question: do-pods-move
    replaces: [two-nodes]
    subjects: ["placement:deployments.apps/default/web", "if:nodes/node-3=kubectl uncordon"]

  - predict: how-many-move
    chapter: choose
    choose: [0, 1, 2]
    answer: { count: "pods/default/web-*", has: { spec.nodeName: node-3 }, at: still-empty }
    wrong: { "1": not-gradually, "2": only-new-pods }
    subjects: ["placement:deployments.apps/default/web", nodes/node-3, "if:nodes/node-3=kubectl uncordon"]

  - say: still-empty
    do: { terminal: "kubectl uncordon node-3; sleep 120; kubectl get pods -o wide" }
    until: { prints: Running }
    subjects: ["placement:deployments.apps/default/web", nodes/node-3]

  - say: count-matches
    replaces: [empty-queues]
    chapter: control
    do: { kubectl: "get replicasets" }
    until: { prints: DESIRED }
    subjects: ["placement:deployments.apps/default/web", "hide:record", "with:controllers", "with:nodeName"]

  - say: immutable
    do: { kubectl: "patch pod {pod} -p '{\"spec\":{\"nodeName\":\"node-3\"}}'" }
    until: { prints: Forbidden }
    subjects: ["placement:pods/default/{pod}", "hide:record", "with:kubectl", "with:nodeName"]

  - break: delete-one
    offer:
      - { text: delete-button, kubectl: "delete pod {pod}" }
    subjects: ["placement:pods/default/{pod}", "if:pods/default/{pod}=deleted"]

  - say: replaced
    chapter: choose
    until: { object: "pods/default/web-*", has: { spec.nodeName: node-3, status.phase: Running } }
    names: { new: metadata.name }
    subjects: ["placement:pods/default/{new}", "with:new"]

  - check: who-created-it
    click: part
    answer: { sender: { message: POST, about: "*/namespaces/default/pods" } }
    wrong: { kube-scheduler: only-binds, kubelet: only-runs, kubectl: only-deleted }
    subjects: ["placement:pods/default/{new}", "hide:record", "with:kubectl", "hide:request", "with:controllers", "hide:counts"]

  - try: replace-all
    hints: 2
    solution: { kubectl: "rollout restart deployment/web" }
    subjects: ["placement:deployments.apps/default/web"]

  - end: scheduled-once
    replaces: [rolled-out, spread-again]
    until: { object: "replicasets.apps/default/web-*", has: { status.replicas: 0, spec.replicas: 0 } }
    wait: 3s
    subjects: ["placement:deployments.apps/default/web", "with:new", "hide:deleted"]
