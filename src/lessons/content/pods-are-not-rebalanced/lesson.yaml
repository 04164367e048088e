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
steps:
  - question: do-pods-move

  - say: two-nodes
    do: { terminal: "kubectl cordon node-3; kubectl create deployment web --image=nginx:1.27 --replicas=6" }
    until: { object: "pods/default/web-*", has: { status.phase: Running }, count: 6 }
    names: { pod: metadata.name, node: spec.nodeName }
    subjects: ["pods/default/web-*", nodes/node-3]

  - predict: how-many-move
    chapter: choose
    choose: [0, 1, 2]
    answer: { count: "pods/default/web-*", has: { spec.nodeName: node-3 }, at: still-empty }
    wrong: { "1": not-gradually, "2": only-new-pods }
    subjects: ["pods/default/web-*", nodes/node-3]

  - say: still-empty
    do: { terminal: "kubectl uncordon node-3; sleep 120; kubectl get pods -o wide" }
    until: { prints: Running }
    subjects: ["pods/default/web-*", nodes/node-3]

  - say: empty-queues
    subjects: [kube-scheduler, "pods/default/web-*", "pod-field:spec.nodeName"]

  - say: count-matches
    do: { kubectl: "get replicasets" }
    until: { prints: DESIRED }
    chapter: control
    subjects: ["replicasets.apps/default/web-*", "field:spec.replicas", "field:status.readyReplicas", kube-controller-manager, "pods/default/web-*"]

  - say: immutable
    do: { kubectl: "patch pod {pod} -p '{\"spec\":{\"nodeName\":\"node-3\"}}'" }
    until: { prints: Forbidden }
    subjects: ["connection:kubectl"]

  - break: delete-one
    offer:
      - { text: delete-button, kubectl: "delete pod {pod}" }
    subjects: ["pods/default/{pod}", "nodes/*"]

  - say: replaced
    chapter: choose
    until: { object: "pods/default/web-*", has: { spec.nodeName: node-3, status.phase: Running } }
    names: { new: metadata.name }
    subjects: ["pods/default/{new}", verdicts]

  - check: who-created-it
    click: part
    answer: { sender: { message: POST, about: "*/namespaces/default/pods" } }
    wrong: { kube-scheduler: only-binds, kubelet: only-runs, kubectl: only-deleted }
    subjects: ["pods/default/{new}"]

  - try: replace-all
    hints: 2
    solution: { kubectl: "rollout restart deployment/web" }
    subjects: ["pods/default/web-*"]

  - say: rolled-out
    chapter: control
    until: { object: "replicasets.apps/default/web-*", has: { status.replicas: 0, spec.replicas: 0 } }
    subjects: ["replicasets.apps/default/web-*", "pods/default/web-*"]

  - say: spread-again
    until: { object: "pods/default/web-*", count: 6 }
    subjects: ["pods/default/web-*"]

  - end: scheduled-once
