minutes: 5
number: 46
exams: [cka/architecture]
after: [etcd-loses-members]
asks: [does-it-miss-anything, has-been-compacted]
keywords: etcd MVCC revision resourceVersion compaction 410 Gone list-watch etcd2 v2 v3
world: ha
goal:
  - { object: pods/default/nap, has: { metadata.labels.tier: front } }
steps:
  - question: what-was-missed
    lights: [kube-apiserver/cp-1, etcd-1, etcd-2, etcd-3]

  - say: every-write-counts
    do: { kubectl: "run nap --image=busybox:1.36 --restart=Never -- sleep 60" }
    until: { object: pods/default/nap, has: { status.phase: Running } }
    names: { first: metadata.resourceVersion }
    xray: { part: etcd-1, view: v3 }

  - say: old-versions-stay
    chapter: store
    do: { kubectl: "label pod nap tier=front" }
    until: { object: pods/default/nap, has: { metadata.labels.tier: front } }
    names: { second: metadata.resourceVersion }
    xray: { part: etcd-1, view: v3 }

  - predict: after-a-minute
    choose:
      - { value: "0", text: they-go-on }
      - { value: "1+", text: they-are-refused }
    answer: { messages: { message: canceled, from: "etcd-*", to: kube-apiserver/cp-1 }, since: cut-off, at: only-what-it-missed }
    wrong: { "1+": all-anew }

  - break: cut-off
    offer:
      - { text: cut-cp-1, isolate: kube-apiserver/cp-1 }

  - say: it-hears-nothing
    lights: [kube-apiserver/cp-1]

  - say: changes-meanwhile
    chapter: control
    until: { object: pods/default/nap, has: { status.phase: Succeeded } }

  - say: only-what-it-missed
    chapter: store
    do: { heal: all }
    until: { message: "*", from: "etcd-*", to: kube-apiserver/cp-1, about: "*/registry/pods/*" }

  - say: the-old-store
    xray: { part: etcd-1, view: v2 }

  - say: away-for-longer
    do: { isolate: kube-apiserver/cp-1 }
    until: { message: Compact }

  - say: forgotten
    until: { message: Compact }
    xray: { part: etcd-1, view: v3 }

  - say: refused
    do: { heal: all }
    until: { message: canceled, from: "etcd-*", to: kube-apiserver/cp-1 }

  - check: and-now
    choose:
      - { value: "0", text: wait-for-news }
      - { value: "1+", text: read-all }
    answer: { messages: { message: Range, from: kube-apiserver/cp-1, to: "etcd-*" }, since: refused, at: everything-anew }
    wrong: { "0": M36 }

  - say: everything-anew
    until: { message: Range, from: kube-apiserver/cp-1, to: "etcd-*" }

  - end: as-long-as-it-remembers
