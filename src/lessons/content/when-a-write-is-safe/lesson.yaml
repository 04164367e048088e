minutes: 3
number: 44
topic: control-plane
exams: [cka/architecture]
after: [etcd-loses-members]
asks: [when-stored, what-is-wal]
keywords: Raft replication WAL write-ahead log fsync commit quorum
renamed:
  pod1: { now: web-1, was: one }
  pod2: { now: web-2, was: two }
goal:
  - { object: "pods/default/{pod2}" }
terms: [term-replication, term-wal, term-fsync, term-commit]
commands:
  - etcdctl endpoint status --cluster -w table
  - etcdctl endpoint health --cluster
  - sudo ls -lh /var/lib/etcd/member/wal
docs: https://etcd.io/docs/v3.6/learning/persistent-storage-files/
steps:
  - question: when-is-it-safe
    names: { leader: { leader: etcd }, other: { leader: etcd, nth: 1 }, one: { leader: etcd, nth: 2 } }
    subjects: ["raft:logs", "if:{leader}=failing"]

  - say: sent-to-all
    chapter: store
    do: { kubectl: "run {pod1} --image=nginx:1.27" }
    until: { message: MsgApp, from: "{leader}", about: "pods/default/{pod1}" }
    subjects: ["raft:commit", "pods/default/{pod1}"]

  - say: on-disk-first
    until: { message: MsgAppResp, to: "{leader}" }
    subjects: ["raft:wal", "pods/default/{pod1}"]

  - say: two-have-it
    replaces: [{ step: wal-records, numbered: no }]
    until: { object: "pods/default/{pod1}" }
    subjects: ["raft:majority", "raft:store", "pods/default/{pod1}"]

  - predict: must-all-have-it
    hints: 1
    choose:
      - { value: "0", text: need-not }
      - { value: 1+, text: must-wait }
    answer: { messages: { message: MsgAppResp, from: "{one}" }, since: one-is-deaf, at: stored-without-it }
    wrong: { 1+: not-for-the-last }
    subjects: ["raft:logs", "{leader}~{one}", "{one}", "if:{one}=disconnected", "pods/default/{pod1}"]

  - break: cut-the-wire
    offer:
      - { text: cut-it, cut: "{leader} ~ {one}" }
    subjects: ["raft:logs", "{leader}~{one}", "if:{one}=disconnected", "pods/default/{pod1}"]

  - say: one-is-deaf
    subjects: ["raft:logs", "{leader}~{one}", "{one}", "pods/default/{pod1}"]

  - say: stored-without-it
    do: { kubectl: "run {pod2} --image=nginx:1.27" }
    until: { object: "pods/default/{pod2}" }
    subjects: ["raft:log:{one}", "raft:commit", "pods/default/{pod2}"]

  - check: who-can-lead
    hints: 2
    choose: ["{other}", "{one}"]
    answer: { leader: etcd, at: only-the-whole-log }
    wrong: { "{one}": it-lacks-two }
    subjects: ["raft:log:{one}", "raft:log:{other}", "pods/default/{pod2}", "if:{leader}=failing"]

  - say: only-the-whole-log
    do: { crash: "{leader}" }
    until: { state: Leader, chart: raft-role }
    names: { next: { leader: etcd } }
    subjects: ["raft:votes", "{next}", "pods/default/{pod2}"]

  - say: catches-up
    numbered: no
    replaces: [{ step: pod-survived, numbered: no }]
    until: { message: MsgAppResp, from: "{one}", about: "* has *" }
    subjects: ["raft:log:{one}", "pods/default/{pod2}"]

  - end: nothing-was-lost
    subjects: ["recall:two-have-it"]
