minutes: 3
number: 1
exams: [cka/architecture]
asks: [reads-etcd, what-is-the-master]
keywords: kube-apiserver etcd control plane architecture components
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
  - { object: pods/default/extra, has: { status.phase: Running } }
steps:
  - question: who-may-talk

  - say: asked
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { message: POST, from: kubectl, to: "kube-apiserver/*" }

  - predict: who-writes-it-down
    chapter: store
    click: part
    answer: { sender: { message: Txn, to: "etcd-*" } }
    wrong: { kubectl: M01, kube-scheduler: M05, kube-controller-manager: M05, kubelet: M05 }
    lights: [etcd-1, etcd-2, etcd-3]

  - say: only-one-writes
    until: { message: Txn, from: "kube-apiserver/*", to: "etcd-*", about: "*deployments*shop*" }

  - say: controllers-ask
    chapter: control
    until: { message: POST, from: "kube-controller-manager/*", about: "*/namespaces/default/pods*" }

  - say: scheduler-asks
    chapter: choose
    until: { message: POST, from: "kube-scheduler/*", about: "*/binding" }

  - say: kubelet-hears
    chapter: start
    until: { message: ADDED, to: "kubelet/*", about: "pods/default/shop-*" }

  - say: on-its-own-machine
    until: { message: RunPodSandbox, from: "kubelet/*" }

  - say: both-run
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    lights: ["pods/default/shop-*"]

  - break: without-memory
    chapter: store
    offer:
      - { text: cut-etcd-off, isolate: [etcd-1, etcd-2, etcd-3] }

  - say: it-is-alone
    lights: [etcd-1, etcd-2, etcd-3]

  - say: nothing-is-written
    do: { kubectl: "run extra --image=nginx:1.27" }
    until: { prints: "rror" }
    lights: [etcd-1, etcd-2, etcd-3, "kube-apiserver/cp-1"]

  - check: how-many-run
    chapter: start
    choose: [0, 2]
    answer: { running: "default/shop-*" }
    wrong: { "0": M12 }
    lights: ["pods/default/shop-*"]

  - say: wires-are-back
    chapter: store
    do: { heal: all }

  - end: all-meet-there
    do: { kubectl: "run extra --image=nginx:1.27" }
