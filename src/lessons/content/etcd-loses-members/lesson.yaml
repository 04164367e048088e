minutes: 3
number: 45
exams: [cka/architecture, cka/troubleshooting]
after: [api-server-dies]
asks: [why-three, two-are-dead]
keywords: Raft quorum majority leader control plane nodes scale down cluster 3 1
goal:
  - { object: pods/default/two, has: { status.phase: Running } }
steps:
  - question: how-many-may-go
    lights: [etcd-1, etcd-2, etcd-3]

  - predict: with-two-left
    choose:
      - { value: "1", text: stored }
      - { value: "0", text: not-stored }
    answer: { count: pods/default/one, at: one-is-stored }
    wrong: { "0": all-needed }

  - break: one-goes
    offer:
      - { text: off-3, stop: etcd-3 }

  - say: two-are-left
    lights: [etcd-1, etcd-2]

  - say: one-is-stored
    chapter: store
    do: { kubectl: "run one --image=nginx:1.27" }
    until: { object: pods/default/one }
    lights: [etcd-1, etcd-2]

  - say: one-runs
    until: { object: pods/default/one, has: { status.phase: Running } }

  - say: another-goes
    do: { stop: etcd-2 }
    lights: [etcd-1]

  - say: no-majority
    do: { kubectl: "run two --image=nginx:1.27" }
    until: { prints: "rror" }
    lights: [etcd-1]

  - check: what-of-the-first
    choose:
      - { value: "1", text: it-runs }
      - { value: "0", text: it-stopped }
    answer: { running: "default/one" }
    wrong: { "0": M12 }

  - say: they-are-back
    do: { heal: all }
    until: { state: Leader, chart: raft-role }
    lights: [etcd-1, etcd-2, etcd-3]

  - end: more-than-half
    do: { kubectl: "run two --image=nginx:1.27" }
