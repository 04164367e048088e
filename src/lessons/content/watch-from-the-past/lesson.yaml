minutes: 5
number: 46
topic: control-plane
exams: [cka/architecture]
after: [etcd-loses-members]
asks: [does-it-miss-anything, has-been-compacted]
keywords: etcd MVCC revision resourceVersion compaction 410 Gone list-watch etcd2 v2 v3
world: ha
renamed:
  pod: { now: sleeper, was: nap }
goal:
  - { object: "pods/default/{pod}", has: { metadata.labels.tier: front } }
terms: [term-revision, term-mvcc, term-compaction, term-relist]
commands:
  - kubectl get pods -o custom-columns=RV:.metadata.resourceVersion
  - kubectl get pods --watch --output-watch-events
  - kubectl get --raw '/api/v1/pods?watch=1&resourceVersion=1'
docs: https://kubernetes.io/docs/reference/using-api/api-concepts/
steps:
  - question: what-was-missed
    subjects: [kube-apiserver, etcd, kube-apiserver~etcd]

  - say: every-write-counts
    do: { kubectl: "run {pod} --image=busybox:1.36 --restart=Never -- sleep 60" }
    until: { object: "pods/default/{pod}", has: { status.phase: Running } }
    names: { first: metadata.resourceVersion }
    xray: { part: etcd-1, view: keys }
    subjects: ["pods/default/{pod}", revision]

  - say: old-versions-stay
    chapter: store
    do: { kubectl: "label pod {pod} tier=front" }
    until: { object: "pods/default/{pod}", has: { metadata.labels.tier: front } }
    names: { second: metadata.resourceVersion }
    xray: { part: etcd-1, view: keys }
    subjects: ["pods/default/{pod}"]

  - predict: after-a-minute
    choose:
      - { value: "0", text: they-go-on }
      - { value: "1+", text: they-are-refused }
    answer: { messages: { message: canceled, from: "etcd-*", to: kube-apiserver/cp-1 }, since: cut-off, at: only-what-it-missed }
    wrong: { "1+": all-anew }
    subjects: ["raft:v3"]

  - break: cut-off
    offer:
      - { text: cut-cp-1, isolate: kube-apiserver/cp-1 }
    subjects: ["raft:v3"]

  - say: it-hears-nothing
    subjects: ["raft:v3", "raft:watch"]

  - say: changes-meanwhile
    replaces: [{ step: stale-cache, numbered: no }]
    chapter: control
    until: { object: "pods/default/{pod}", has: { status.phase: Succeeded } }
    subjects: ["raft:v3", "raft:watch"]

  - say: only-what-it-missed
    chapter: store
    do: { heal: all }
    until: { message: "*", from: "etcd-*", to: kube-apiserver/cp-1, about: "*/registry/pods/*" }
    subjects: ["raft:v3", "raft:watch"]

  - say: the-old-store
    subjects: ["raft:v2", "raft:v3"]

  - say: away-for-longer
    do: { isolate: kube-apiserver/cp-1 }
    until: { message: Compact }
    subjects: ["raft:v3", "raft:watch"]

  - say: forgotten
    until: { message: Compact }
    subjects: ["raft:v3", "raft:watch"]

  - say: refused
    do: { heal: all }
    until: { message: canceled, from: "etcd-*", to: kube-apiserver/cp-1 }
    subjects: ["raft:v3", "raft:watch"]

  - check: and-now
    choose:
      - { value: "0", text: wait-for-news }
      - { value: "1+", text: read-all }
    answer: { messages: { message: Range, from: kube-apiserver/cp-1, to: "etcd-*" }, since: refused, at: everything-anew }
    wrong: { "0": M36 }
    subjects: ["raft:v3", "raft:watch"]

  - say: everything-anew
    until: { message: Range, from: kube-apiserver/cp-1, to: "etcd-*" }
    subjects: [kube-apiserver/cp-1, kube-apiserver/cp-1~etcd]

  - end: as-long-as-it-remembers
