minutes: 3
number: 44
exams: [cka/architecture]
after: [etcd-loses-members]
asks: [when-stored, what-is-wal]
keywords: Raft replication WAL write-ahead log fsync commit quorum
renamed:
  pod1: { now: web-1, was: one }
  pod2: { now: web-2, was: two }
goal:
  - { object: "pods/default/{pod2}", has: { status.phase: Running } }
terms: [term-replication, term-wal, term-fsync, term-commit]
commands:
  - etcdctl endpoint status --cluster -w table
  - etcdctl endpoint health --cluster
  - sudo ls -lh /var/lib/etcd/member/wal
docs: https://etcd.io/docs/v3.6/learning/persistent-storage-files/
steps:
  - question: when-is-it-safe
    # The API server asks etcd-1, which must not be the one that is cut off.
    names: { leader: { leader: etcd }, other: { leader: etcd, nth: 1 }, one: { leader: etcd, nth: 2 } }
    xray: { part: etcd-1, view: members }
    subjects: [wal]

  - say: sent-to-all
    chapter: store
    do: { kubectl: "run {pod1} --image=nginx:1.27" }
    until: { message: MsgApp, from: "{leader}", about: "pods/default/{pod1}" }
    xray: { part: etcd-1, view: request, about: "pods/default/{pod1}" }
    subjects: [raft, wal]

  - say: on-disk-first
    until: { message: MsgAppResp, to: "{leader}" }
    xray: { part: etcd-1, view: request, about: "pods/default/{pod1}" }
    subjects: [wal, fsync]

  - say: two-have-it
    until: { object: "pods/default/{pod1}" }
    xray: { part: etcd-1, view: request, about: "pods/default/{pod1}" }
    subjects: [commit, majority]

  - say: wal-records
    numbered: no
    xray: { part: etcd-1, view: disk, about: "{leader}" }
    subjects: [wal]

  - predict: must-all-have-it
    choose:
      - { value: "0", text: need-not }
      - { value: 1+, text: must-wait }
    answer: { messages: { message: MsgAppResp, from: "{one}" }, since: one-is-deaf, at: stored-without-it }
    wrong: { 1+: not-for-the-last }
    hints: 1
    xray: { part: etcd-1, view: members }
    subjects: ["{leader}~{one}", "{one}"]

  - break: cut-the-wire
    offer:
      - { text: cut-it, cut: "{leader} ~ {one}" }
    xray: { part: etcd-1, view: members }
    subjects: ["{leader}~{one}"]

  - say: one-is-deaf
    xray: { part: etcd-1, view: members }
    subjects: ["{leader}~{one}", "{one}"]

  - say: stored-without-it
    do: { kubectl: "run {pod2} --image=nginx:1.27" }
    until: { object: "pods/default/{pod2}" }
    xray: { part: etcd-1, view: request, about: "pods/default/{pod2}" }
    subjects: ["{one}", majority]

  - check: who-can-lead
    choose: ["{other}", "{one}"]
    answer: { leader: etcd, at: only-the-whole-log }
    wrong: { "{one}": it-lacks-two }
    hints: 2
    xray: { part: etcd-1, view: members }
    subjects: ["log:{one}", "log:{other}"]

  - say: only-the-whole-log
    do: { crash: "{leader}" }
    until: { state: Leader, chart: raft-role }
    names: { next: { leader: etcd } }
    xray: { part: etcd-1, view: members }
    subjects: ["{next}", "log:{one}"]

  - say: pod-survived
    numbered: no
    do: { heal: all }
    until: { object: "pods/default/{pod2}", has: { status.phase: Running } }
    show: { table: "pods/default/*", mark: ["{pod2}"] }

  - end: nothing-was-lost
