minutes: 3
number: 44
exams: [cka/architecture]
after: [etcd-loses-members]
asks: [when-stored, what-is-wal]
keywords: Raft replication WAL write-ahead log fsync commit quorum
goal:
  - { object: pods/default/two, has: { status.phase: Running } }
steps:
  - question: when-is-it-safe
    # The API server asks etcd-1, which must not be the one that is cut off.
    names: { leader: { leader: etcd }, other: { leader: etcd, nth: 1 }, one: { leader: etcd, nth: 2 } }
    lights: [etcd-1, etcd-2, etcd-3]

  - say: sent-to-all
    chapter: store
    do: { kubectl: "run one --image=nginx:1.27" }
    until: { message: MsgApp, from: "{leader}", about: pods/default/one }
    lights: [etcd-1, etcd-2, etcd-3]

  - say: on-disk-first
    until: { message: MsgAppResp, to: "{leader}" }

  - say: two-have-it
    until: { object: pods/default/one }

  - predict: must-all-have-it
    choose:
      - { value: "0", text: need-not }
      - { value: 1+, text: must-wait }
    answer: { messages: { message: MsgAppResp, from: "{one}" }, since: one-is-deaf, at: stored-without-it }
    wrong: { 1+: not-for-the-last }
    lights: ["{one}"]
    hints: 1

  - break: cut-the-wire
    lights: ["{one}"]
    offer:
      - { text: cut-it, cut: "{leader} ~ {one}" }

  - say: one-is-deaf
    lights: ["{one}"]

  - say: stored-without-it
    do: { kubectl: "run two --image=nginx:1.27" }
    until: { object: pods/default/two }
    lights: ["{leader}", "{other}"]

  - check: who-can-lead
    choose: ["{other}", "{one}"]
    answer: { leader: etcd, at: only-the-whole-log }
    wrong: { "{one}": it-lacks-two }
    lights: ["{one}", "{other}"]
    hints: 2

  - say: only-the-whole-log
    do: { crash: "{leader}" }
    until: { state: Leader, chart: raft-role }
    names: { next: { leader: etcd } }
    lights: ["{next}"]

  - end: nothing-was-lost
    do: { heal: all }
