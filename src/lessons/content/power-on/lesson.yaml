minutes: 3
number: 2b
exams: [cka/architecture, cka/troubleshooting]
after: [first-pod]
asks: [kubectl-is-refused, where-to-look-first]
keywords: kube-apiserver etcd kube-scheduler kube-controller-manager kubelet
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
    lights: [kubectl]

  - break: refused
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { prints: "was refused" }
    lights: [kubectl, kube-apiserver/cp-1]
    offer:
      - { text: start-etcd, heal: [etcd-1, etcd-2, etcd-3] }

  - predict: enough-now
    chapter: store
    until: { state: Leader, chart: raft-role }
    lights: [etcd-1, etcd-2, etcd-3]
    choose:
      - { value: "1", text: it-works }
      - { value: "0", text: refused-again }
    answer: { count: deployments.apps/default/shop, at: still-refused }
    wrong: { "1": no-way-past }

  - break: still-refused
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { prints: "was refused" }
    lights: [kubectl, kube-apiserver/cp-1]
    offer:
      - { text: start-apiserver, heal: kube-apiserver/cp-1 }

  - say: it-reads
    until: { message: "*", from: "etcd-*", to: kube-apiserver/cp-1 }

  - break: no-pods
    chapter: control
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { object: deployments.apps/default/shop }
    lights: ["kube-controller-manager/cp-1"]
    offer:
      - { text: start-controllers, heal: kube-controller-manager/cp-1 }

  - break: no-node
    chapter: choose
    until: { object: "pods/default/shop-*", has: { status.phase: Pending }, count: 2 }
    lights: ["pods/default/shop-*", kube-scheduler/cp-1]
    offer:
      - { text: start-scheduler, heal: kube-scheduler/cp-1 }

  - break: nobody-starts-them
    chapter: start
    until: { object: "pods/default/shop-*", has: { spec.nodeName: "*" }, count: 2 }
    lights: ["pods/default/shop-*"]
    offer:
      - { text: start-kubelets, heal: [kubelet/node-1, kubelet/node-2, kubelet/node-3] }

  - say: they-run
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 2 }
    lights: ["pods/default/shop-*"]

  - check: pending-without-node
    click: part
    answer: { sender: { message: POST, about: "*/binding" } }
    wrong: { kube-controller-manager: it-made-them, kubelet: not-its-turn, kube-apiserver: it-answers }

  - end: one-after-the-other
