minutes: 3
number: 43
exams: [cka/architecture]
after: [etcd-loses-members]
asks: [who-elects, why-no-leader]
keywords: Raft election split vote term leader candidate pre-vote
goal:
  - { object: pods/default/web, has: { status.phase: Running } }
steps:
  - question: who-leads-next
    names: { leader: { leader: etcd } }
    lights: ["{leader}"]

  - predict: how-many-votes
    choose: [0, 1, 2]
    answer: { messages: { message: MsgVoteResp, about: "* yes" }, at: elected }
    wrong: { "0": not-by-itself, "2": all-needed }
    lights: ["{leader}"]
    hints: 2

  - break: crash-it
    lights: ["{leader}"]
    offer:
      - { text: crash-the-leader, crash: "{leader}" }

  - say: silence
    chapter: store
    until: { state: PreCandidate, chart: raft-role }

  - say: elected
    until: { state: Leader, chart: raft-role }
    names: { second: { leader: etcd } }
    lights: ["{second}"]

  - say: three-again
    do: { heal: all }
    until: { message: MsgHeartbeatResp, from: "{leader}" }
    names: { one: { leader: etcd, nth: 1 }, other: { leader: etcd, nth: 2 } }
    lights: [etcd-1, etcd-2, etcd-3]

  - say: slow-wire
    stage: { delay: "{one} ~ {other}", by-ms: 1000 }
    lights: ["{one}", "{other}"]

  - say: both-stand
    do: { crash: "{second}" }
    until: { state: Candidate, chart: raft-role }
    lights: ["{one}", "{other}"]

  - say: a-draw
    until: { message: MsgVoteResp, about: "* no" }
    lights: ["{one}", "{other}"]

  - say: next-round
    do: { heal: links }
    until: { state: Leader, chart: raft-role }

  - check: who-leads-now
    choose: [etcd-1, etcd-2, etcd-3]
    answer: { leader: etcd }
    wrong: { "{second}": still-off }
    xray: { part: etcd-1, view: members }

  - end: it-writes-again
    do: { kubectl: "run web --image=nginx:1.27" }
