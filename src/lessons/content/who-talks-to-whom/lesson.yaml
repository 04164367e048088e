minutes: 3
number: 1
topic: control-plane
exams: [cka/architecture]
asks: [reads-etcd, what-is-the-master]
keywords: kube-apiserver etcd control plane architecture components
terms: [term-control-plane, term-apiserver, term-etcd, term-kubelet]
commands:
  - kubectl cluster-info
  - kubectl get nodes -o wide
  - kubectl get pods -n kube-system
docs: https://kubernetes.io/docs/concepts/architecture/
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
  - { object: pods/default/extra, has: { status.phase: Running } }
steps:
  - question: who-may-talk
    view: architecture

  - say: two-halves
    numbered: no
    view: architecture
    subjects: [control-plane, node]

  - say: asked
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { message: POST, from: kubectl, to: "kube-apiserver/*" }
    view: architecture
    subjects: [kubectl, kube-apiserver, kubectl~kube-apiserver/cp-1]

  - predict: who-writes-it-down
    chapter: store
    click: part
    answer: { sender: { message: Txn, to: "etcd-*" } }
    wrong: { kubectl: M01, kube-scheduler: M05, kube-controller-manager: M05, kubelet: M05 }
    subjects: [etcd]

  - say: only-one-writes
    until: { message: Txn, from: "kube-apiserver/*", to: "etcd-*", about: "*deployments*shop*" }
    view: architecture
    subjects: [etcd, etcd-wires, raft-wires]

  - say: controllers-ask
    chapter: control
    until: { message: POST, from: "kube-controller-manager/*", about: "*/namespaces/default/pods*" }
    view: architecture
    subjects: [kube-controller-manager/cp-1, kube-controller-manager/cp-1~kube-apiserver]

  - say: scheduler-asks
    chapter: choose
    until: { object: "pods/default/shop-*", has: { spec.nodeName: "*" } }
    names: { pod: metadata.name, node: spec.nodeName }
    view: architecture
    subjects: [kube-scheduler/cp-1, kube-scheduler/cp-1~kube-apiserver, "pods/default/{pod}"]

  - say: kubelet-hears
    chapter: start
    until: { message: ADDED, to: "kubelet/{node}", about: "pods/default/shop-*" }
    view: architecture
    subjects: ["kubelet/{node}", "kubelet/{node}~kube-apiserver", "pods/default/{pod}"]

  - say: on-its-own-machine
    until: { message: RunPodSandbox, from: "kubelet/{node}" }
    view: architecture
    subjects: ["kubelet/{node}", "containerd/{node}", "kubelet/{node}~containerd/{node}", "pods/default/{pod}"]

  - say: both-run
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    view: architecture
    subjects: ["pods/default/shop-*", kube-apiserver, watch-wires]

  - break: without-memory
    chapter: store
    offer:
      - { text: cut-etcd-off, isolate: [etcd-1, etcd-2, etcd-3] }
    view: architecture
    subjects: [etcd, etcd-wires]

  - say: it-is-alone
    view: architecture
    subjects: [etcd]

  - say: nothing-is-written
    do: { kubectl: "run extra --image=nginx:1.27" }
    until: { prints: "rror" }
    show: { output: run extra, mark: [rror] }
    subjects: [kube-apiserver, etcd]

  - check: how-many-run
    chapter: start
    choose: [0, 2]
    answer: { running: "default/shop-*" }
    wrong: { "0": M12 }
    view: architecture
    subjects: [etcd]

  - say: still-running
    numbered: no
    view: architecture
    subjects: ["pods/default/shop-*"]

  - say: wires-are-back
    chapter: store
    do: { heal: all }
    view: architecture
    subjects: [etcd, etcd-wires, raft-wires]

  - say: write-succeeds
    numbered: no
    do: { kubectl: "run extra --image=nginx:1.27" }
    until: { object: pods/default/extra, has: { status.phase: Running } }
    view: architecture
    subjects: [pods/default/extra]

  - end: all-meet-there
