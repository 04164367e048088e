minutes: 3
number: 43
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
    xray: { part: etcd-1, view: members }
    subjects: ["{leader}"]

  - predict: how-many-votes
    choose: [0, 1, 2]
    answer: { messages: { message: MsgVoteResp, about: "* yes" }, at: elected }
    wrong: { "0": not-by-itself, "2": all-needed }
    hints: 2
    xray: { part: etcd-1, view: members }
    subjects: [members]

  - break: crash-it
    offer:
      - { text: crash-the-leader, crash: "{leader}" }
    xray: { part: etcd-1, view: members }
    subjects: ["{leader}", timer]

  - say: silence
    chapter: store
    until: { state: PreCandidate, chart: raft-role }
    xray: { part: etcd-1, view: members }
    subjects: [precandidate]

  - say: elected
    until: { state: Leader, chart: raft-role }
    names: { second: { leader: etcd } }
    xray: { part: etcd-1, view: members }
    subjects: ["{second}", "term:{second}"]

  - say: three-again
    do: { heal: all }
    until: { message: MsgHeartbeatResp, from: "{leader}" }
    names: { one: { leader: etcd, nth: 1 }, other: { leader: etcd, nth: 2 } }
    xray: { part: etcd-1, view: members }
    subjects: ["{leader}"]

  - say: slow-wire
    stage: { delay: "{one} ~ {other}", by-ms: 1000 }
    xray: { part: etcd-1, view: members }
    subjects: ["{one}~{other}"]

  - say: both-stand
    do: { crash: "{second}" }
    until: { state: Candidate, chart: raft-role }
    xray: { part: etcd-1, view: members }
    subjects: ["{one}", "{other}"]

  - say: a-draw
    until: { message: MsgVoteResp, about: "* no" }
    xray: { part: etcd-1, view: members }
    subjects: [candidate]

  - say: next-round
    do: { heal: links }
    until: { state: Leader, chart: raft-role }
    xray: { part: etcd-1, view: members }
    subjects: [term]

  - check: who-leads-now
    choose: [etcd-1, etcd-2, etcd-3]
    answer: { leader: etcd }
    wrong: { "{second}": still-off }
    xray: { part: etcd-1, view: members }
    subjects: [members]

  - say: write-succeeds
    numbered: no
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { object: pods/default/web }
    xray: { part: etcd-1, view: request, about: pods/default/web }
    subjects: [wal, majority]

  - end: it-writes-again
