minutes: 3
number: 2b
topic: control-plane
exams: [cka/architecture, cka/troubleshooting]
after: [first-pod]
asks: [what-is-the-master, reads-etcd, kubectl-is-refused, where-to-look-first]
keywords: kube-apiserver etcd kube-scheduler kube-controller-manager kubelet control plane architecture components
terms: [term-refused, term-no-pods, term-no-node, term-not-started]
commands:
  - kubectl get --raw='/readyz?verbose'
  - kubectl get pods -n kube-system
  - kubectl get pods -o wide
  - kubectl get events --sort-by=.metadata.creationTimestamp
docs: https://kubernetes.io/docs/concepts/overview/components/
goal:
  - { object: "pods/default/shop-*", has: { status.phase: Running }, count: 2 }
setup:
  - do:
      stop:
        - kubelet/node-1
        - kubelet/node-2
        - kubelet/node-3
        - kube-scheduler/cp-1
        - kube-controller-manager/cp-1
        - kube-apiserver/cp-1
        - etcd-1
        - etcd-2
        - etcd-3
    wait: 2s
steps:
  - question: why-not-yet
    replaces: [all-off]
    subjects: ["components:cluster"]

  - break: refused
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { prints: "was refused" }
    offer:
      - { text: start-etcd, heal: [etcd-1, etcd-2, etcd-3] }
    subjects: ["components:cluster"]

  - predict: enough-now
    chapter: store
    until: { state: Leader, chart: raft-role }
    wait: 2s
    choose:
      - { value: "1", text: it-works }
      - { value: "0", text: refused-again }
    answer: { count: deployments.apps/default/shop, at: still-refused }
    wrong: { "1": no-way-past }
    subjects: ["components:cluster", "with:command=create deployment shop … --replicas=2"]

  - break: still-refused
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { prints: "was refused" }
    offer:
      - { text: start-apiserver, heal: kube-apiserver/cp-1 }
    subjects: ["components:cluster"]

  - say: it-reads
    until: { message: "*", from: "etcd-*", to: kube-apiserver/cp-1 }
    wait: 2s
    subjects: ["components:cluster"]

  - break: no-pods
    chapter: control
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { prints: created }
    offer:
      - { text: start-controllers, heal: kube-controller-manager/cp-1 }
    subjects: ["components:cluster", deployments.apps/default/shop]

  - break: no-node
    chapter: choose
    until: { object: "pods/default/shop-*", has: { status.phase: Pending }, count: 2 }
    offer:
      - { text: start-scheduler, heal: kube-scheduler/cp-1 }
    subjects: ["components:cluster", deployments.apps/default/shop, "pods/default/shop-*"]

  - break: nobody-starts-them
    chapter: start
    until: { object: "pods/default/shop-*", has: { spec.nodeName: "*" }, count: 2 }
    offer:
      - { text: start-kubelets, heal: [kubelet/node-1, kubelet/node-2, kubelet/node-3] }
    subjects: ["components:cluster", deployments.apps/default/shop, "pods/default/shop-*"]

  - say: they-run
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 2 }
    subjects: ["components:cluster", deployments.apps/default/shop, "pods/default/shop-*"]

  - check: pending-without-node
    click: part
    answer: { sender: { message: POST, about: "*/binding" } }
    wrong: { kube-controller-manager: it-made-them, kubelet: not-its-turn, kube-apiserver: it-answers }
    subjects: ["components:cluster", "pods/default/shop-*", "hide:roles", "with:pending"]

  - end: one-after-the-other
    wait: 2s
    subjects: ["components:cluster", deployments.apps/default/shop, "pods/default/shop-*"]
