minutes: 5
number: 46
topic: control-plane
exams: [cka/architecture]
after: [etcd-loses-members]
asks: [why-v3, does-it-miss-anything, has-been-compacted]
keywords: etcd2 etcd3 v2 v3 event history 1000 outdated and cleared MVCC gRPC revision resourceVersion compaction 410 Gone list-watch
world: ha
goal:
  - { object: deployments.apps/default/web }
terms: [term-revision, term-mvcc, term-compaction, term-v2]
commands:
  - etcdctl endpoint status -w json
  - etcdctl watch --prefix /registry/pods --rev=1
docs: https://etcd.io/docs/v3.6/learning/data_model/
steps:
  - question: why-replaced
    subjects: ["raft:v2", "raft:v3", "kube-apiserver/cp-2", "if:apiserver=disconnected"]

  - predict: does-v3-resume
    choose:
      - { value: "0", text: it-resumes }
      - { value: 1+, text: it-is-rejected }
    answer: { messages: { message: canceled, from: "etcd-*", to: kube-apiserver/cp-2 }, since: disconnect, at: reconnects }
    wrong: { 1+: no-fixed-size }
    subjects: ["raft:v2", "raft:v3", "kube-apiserver/cp-2", "if:apiserver=disconnected", "with:missed"]

  - break: disconnect
    offer:
      - { text: isolate-it, isolate: kube-apiserver/cp-2 }
    subjects: ["raft:v2", "raft:v3", "kube-apiserver/cp-2", "if:apiserver=disconnected", "with:missed"]

  - say: watch-stops
    subjects: ["raft:v2", "raft:v3", "raft:watch"]

  - say: v2-forgets
    replaces: [window-fills]
    do: { kubectl: "create deployment web --image=nginx:1.27 --replicas=100" }
    until: { object: deployments.apps/default/web, has: { status.readyReplicas: "100" } }
    subjects: ["raft:v2", "raft:v3", "raft:watch"]

  - check: must-it-list
    number: 8
    choose:
      - { value: "0", text: no-list }
      - { value: 1+, text: must-list }
    answer: { messages: { message: Range, from: kube-apiserver/cp-2, about: "*/registry/pods/*" }, since: must-it-list, at: reconnects }
    wrong: { 1+: only-with-v2 }
    subjects: ["raft:v2", "raft:v3", "raft:watch", "if:apiserver"]

  - say: reconnects
    do: { heal: all }
    until: { message: "*", from: "etcd-*", to: kube-apiserver/cp-2, about: "*/registry/pods/*" }
    wait: 3s
    subjects: ["raft:v2", "raft:v3", "raft:watch"]

  - say: disconnected-again
    numbered: no
    added: yes
    do: { isolate: kube-apiserver/cp-2 }
    subjects: ["raft:v3", "raft:watch"]
    until: { message: Compact }

  - say: compacted
    numbered: no
    added: yes
    do: { kubectl: "scale deployment web --replicas=10" }
    until: { message: Compact }
    subjects: ["raft:v3", "raft:watch"]
    wait: 1s

  - say: rejected
    numbered: no
    added: yes
    do: { heal: all }
    until: { message: canceled, from: "etcd-*", to: kube-apiserver/cp-2 }
    subjects: ["raft:v3", "raft:watch"]

  - say: relisted
    numbered: no
    until: { message: Range, from: kube-apiserver/cp-2, about: "*/registry/pods/*" }
    wait: 2s
    subjects: ["raft:v3", "raft:watch"]

  - end: by-time-not-count
    subjects: ["recall:reconnects"]
