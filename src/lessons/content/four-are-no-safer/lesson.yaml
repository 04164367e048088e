minutes: 2
number: 45b
exams: [cka/architecture]
after: [etcd-loses-members]
asks: [why-odd]
keywords: etcd quorum majority odd members
world: standard+etcd-4
goal:
  - { object: pods/default/one, has: { status.phase: Running } }
steps:
  - question: is-four-safer
    lights: [etcd-1, etcd-2, etcd-3, etcd-4]

  - predict: with-two-left
    choose:
      - { value: "1", text: stored }
      - { value: "0", text: not-stored }
    answer: { count: pods/default/one, at: refused }
    wrong: { "1": M25 }
    lights: [etcd-1, etcd-2, etcd-3, etcd-4]
    hints: 1

  - break: two-go
    lights: [etcd-3, etcd-4]
    offer:
      - { text: off-two, stop: [etcd-3, etcd-4] }

  - say: half-is-left
    lights: [etcd-1, etcd-2]

  - say: refused
    chapter: store
    do: { kubectl: "run one --image=nginx:1.27" }
    until: { prints: "rror" }
    lights: [etcd-1, etcd-2]

  - check: with-one-more
    choose:
      - { value: "1", text: stored }
      - { value: "0", text: not-stored }
    answer: { count: pods/default/one, at: as-with-three }
    wrong: { "0": one-may-be-off }
    lights: [etcd-3]

  - say: three-of-four
    do: { heal: [etcd-3] }
    until: { state: Leader, chart: raft-role }
    lights: [etcd-1, etcd-2, etcd-3]

  - end: as-with-three
    do: { kubectl: "run one --image=nginx:1.27" }
