minutes: 3
number: 43
topic: control-plane
exams: [cka/architecture]
after: [etcd-loses-members]
asks: [who-elects, why-no-leader]
keywords: Raft election split vote term leader candidate pre-vote
goal:
  - { object: pods/default/web, has: { status.phase: Running } }
terms: [term-raft, term-term, term-election-timeout, term-split-vote]
commands:
  - etcdctl endpoint status --cluster -w table
  - etcdctl member list -w table
docs: https://etcd.io/docs/v3.6/op-guide/failures/
steps:
  - question: who-leads-next
    names: { leader: { leader: etcd } }
    subjects: ["raft:timers", "{leader}", "hide:quorum", "if:{leader}=failing"]

  - predict: how-many-votes
    choose: [0, 1, 2]
    answer: { messages: { message: MsgVoteResp, about: "* yes" }, at: elected }
    wrong: { "0": not-by-itself, "2": all-needed }
    hints: 2
    subjects: ["raft:timers", "hide:quorum", "if:{leader}=failing"]

  - break: crash-it
    offer:
      - { text: crash-the-leader, crash: "{leader}" }
    subjects: ["raft:timers", "{leader}", "if:{leader}=failing"]

  - say: silence
    chapter: store
    until: { state: PreCandidate, chart: raft-role }
    subjects: ["raft:timers"]

  - say: elected
    until: { state: Leader, chart: raft-role }
    names: { second: { leader: etcd } }
    subjects: ["raft:votes", "raft:timers", "{second}"]
    wait: 20ms

  - say: three-again
    do: { heal: all }
    until: { message: MsgHeartbeatResp, from: "{leader}" }
    names: { one: { leader: etcd, nth: 1 }, other: { leader: etcd, nth: 2 } }
    subjects: ["raft:log:{leader}", "{leader}"]
    wait: 300ms

  - say: slow-wire
    stage: { delay: "{one} ~ {other}", by-ms: 1000 }
    subjects: ["raft:timers", "{one}~{other}", "if:{second}=failing"]

  - say: both-stand
    do: { crash: "{second}" }
    until: { state: Candidate, chart: raft-role }
    subjects: ["raft:timers", "raft:votes"]

  - say: a-draw
    until: { message: MsgVoteResp, about: "* no" }
    subjects: ["raft:timers", "raft:votes"]

  - say: next-round
    do: { heal: links }
    until: { state: Leader, chart: raft-role }
    subjects: ["raft:timers", "raft:votes"]
    wait: 20ms

  - check: can-it-write
    numbered: no
    replaces: [who-leads-now]
    choose:
      - { value: "1", text: stored }
      - { value: "0", text: not-stored }
    answer: { count: pods/default/web, at: write-succeeds }
    wrong: { "0": quorum-is-enough }
    subjects: ["raft:timers", "if:apiserver=kubectl run web …"]

  - say: write-succeeds
    numbered: no
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { object: pods/default/web }
    subjects: ["raft:commit", pods/default/web]

  - end: it-writes-again
    subjects: ["recall:next-round"]
