minutes: 2
number: 46b
topic: control-plane
exams: [cka/architecture]
after: [watch-from-the-past]
asks: [why-v3]
keywords: etcd2 etcd3 v2 v3 event history 1000 outdated and cleared MVCC gRPC
world: ha
goal:
  - { object: deployments.apps/default/web }
terms: [term-v2, term-v3, term-history]
commands:
  - etcdctl endpoint status -w json
  - etcdctl watch --prefix /registry/pods --rev=1
docs: https://etcd.io/docs/v3.6/learning/data_model/
steps:
  - question: why-replaced
    subjects: ["raft:v2", "raft:v3"]

  - predict: does-v3-resume
    choose:
      - { value: "0", text: it-resumes }
      - { value: 1+, text: it-is-rejected }
    answer: { messages: { message: canceled, from: "etcd-*", to: kube-apiserver/cp-2 }, since: disconnect, at: reconnects }
    wrong: { 1+: no-fixed-size }
    subjects: ["raft:v2", "raft:v3"]

  - break: disconnect
    offer:
      - { text: isolate-it, isolate: kube-apiserver/cp-2 }
    subjects: ["raft:v2", "raft:v3"]

  - say: watch-stops
    subjects: ["raft:v2", "raft:watch"]

  - say: window-fills
    chapter: store
    do: { kubectl: "create deployment web --image=nginx:1.27 --replicas=100" }
    until: { object: "pods/default/web-*", has: { status.phase: Running }, count: 20 }
    subjects: ["raft:v2", "raft:watch"]

  - say: v2-forgets
    until: { object: deployments.apps/default/web, has: { status.readyReplicas: "100" } }
    subjects: ["raft:v2", "raft:watch"]

  - check: must-it-list
    number: 8
    choose:
      - { value: "0", text: no-list }
      - { value: 1+, text: must-list }
    answer: { messages: { message: Range, from: kube-apiserver/cp-2, about: "range /registry/pods/*" }, since: must-it-list, at: reconnects }
    wrong: { 1+: only-with-v2 }
    subjects: ["raft:v2", "raft:watch"]

  - say: reconnects
    do: { heal: all }
    until: { message: "*", from: "etcd-*", to: kube-apiserver/cp-2, about: "*/registry/pods/*" }
    subjects: ["raft:v2", "raft:v3", "raft:watch"]

  - end: by-time-not-count
    subjects: ["raft:v2", "raft:v3"]
