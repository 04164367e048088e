minutes: 3
number: 2b
topic: control-plane
exams: [cka/architecture, cka/troubleshooting]
after: [first-pod]
asks: [kubectl-is-refused, where-to-look-first]
keywords: kube-apiserver etcd kube-scheduler kube-controller-manager kubelet
terms: [term-refused, term-no-pods, term-no-node, term-not-started]
commands:
  - kubectl get --raw='/readyz?verbose'
  - kubectl get pods -n kube-system
  - kubectl get pods -o wide
  - kubectl get events --sort-by=.metadata.creationTimestamp
docs: https://kubernetes.io/docs/concepts/overview/components/
goal:
  - { object: "pods/default/shop-*", has: { status.phase: Running }, count: 2 }
steps:
  - question: why-not-yet

  - say: all-off
    do:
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
    subjects: [control-plane, "kubelet/*"]

  - break: refused
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { prints: "was refused" }
    offer:
      - { text: start-etcd, heal: [etcd-1, etcd-2, etcd-3] }
    show: { output: create deployment, mark: [refused] }

  - predict: enough-now
    chapter: store
    until: { state: Leader, chart: raft-role }
    choose:
      - { value: "1", text: it-works }
      - { value: "0", text: refused-again }
    answer: { count: deployments.apps/default/shop, at: still-refused }
    wrong: { "1": no-way-past }
    subjects: ["etcd-*"]

  - break: still-refused
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { prints: "was refused" }
    offer:
      - { text: start-apiserver, heal: kube-apiserver/cp-1 }
    subjects: [kubectl, kube-apiserver, etcd]

  - say: it-reads
    until: { message: "*", from: "etcd-*", to: kube-apiserver/cp-1 }
    subjects: [kube-apiserver, etcd]

  - break: no-pods
    chapter: control
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { object: deployments.apps/default/shop }
    offer:
      - { text: start-controllers, heal: kube-controller-manager/cp-1 }
    subjects: [deployments.apps/default/shop, kube-controller-manager]

  - break: no-node
    chapter: choose
    until: { object: "pods/default/shop-*", has: { status.phase: Pending }, count: 2 }
    offer:
      - { text: start-scheduler, heal: kube-scheduler/cp-1 }
    subjects: ["pods/default/shop-*", kube-scheduler]

  - break: nobody-starts-them
    chapter: start
    until: { object: "pods/default/shop-*", has: { spec.nodeName: "*" }, count: 2 }
    offer:
      - { text: start-kubelets, heal: [kubelet/node-1, kubelet/node-2, kubelet/node-3] }
    subjects: ["pods/default/shop-*", "kubelet/*"]

  - say: they-run
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 2 }
    subjects: ["pods/default/shop-*", "kubelet/*"]

  - check: pending-without-node
    click: part
    answer: { sender: { message: POST, about: "*/binding" } }
    wrong: { kube-controller-manager: it-made-them, kubelet: not-its-turn, kube-apiserver: it-answers }
    subjects: ["pods/default/shop-*"]

  - end: one-after-the-other
