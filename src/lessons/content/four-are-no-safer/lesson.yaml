minutes: 2
number: 42c
topic: control-plane
exams: [cka/architecture]
after: [etcd-loses-members]
asks: [why-odd]
keywords: etcd quorum majority odd members
world: standard+etcd-4
renamed:
  pod: { now: web, was: one }
goal:
  - { object: "pods/default/{pod}", has: { status.phase: Running } }
terms: [term-quorum, term-fault-tolerance, term-partition]
commands:
  - etcdctl member list -w table
  - kubectl -n kube-system get pods -l component=etcd
docs: https://etcd.io/docs/v3.6/faq/
steps:
  - question: is-four-safer
    subjects: ["raft:members"]

  - predict: with-two-left
    choose:
      - { value: "1", text: stored }
      - { value: "0", text: not-stored }
    answer: { count: "pods/default/{pod}", at: refused }
    wrong: { "1": M25 }
    hints: 1
    subjects: ["raft:members", etcd-3, etcd-4]

  - break: two-go
    offer:
      - { text: off-two, stop: [etcd-3, etcd-4] }
    subjects: ["raft:members", etcd-3, etcd-4]

  - say: half-is-left
    subjects: ["raft:quorum"]

  - say: refused
    chapter: store
    do: { kubectl: "run {pod} --image=nginx:1.27" }
    until: { prints: "rror" }
    subjects: ["raft:quorum", "pods/default/{pod}"]

  - check: with-one-more
    choose:
      - { value: "1", text: stored }
      - { value: "0", text: not-stored }
    answer: { count: "pods/default/{pod}", at: write-succeeds }
    wrong: { "0": one-may-be-off }
    subjects: ["raft:quorum", etcd-3]

  - say: three-of-four
    do: { heal: [etcd-3] }
    until: { state: Leader, chart: raft-role }
    subjects: ["raft:quorum", "raft:votes"]

  - say: write-succeeds
    numbered: no
    do: { kubectl: "run {pod} --image=nginx:1.27" }
    until: { object: "pods/default/{pod}", has: { status.phase: Running } }
    subjects: ["pods/default/{pod}", etcd-4]

  - end: as-with-three

dial:
  values: [1, 2, 3, 4, 5, 6, 7]
  start: 4
  world: standard
  sets-control-planes: true
  # A write follows each failure. The figure counts those that succeed.
  run:
    - wait: 10s
    - mark: failures
    - stop: etcd-1
    - wait: 10s
    - { kubectl: create configmap after-1 --request-timeout=8s }
    - wait: 10s
    - stop: etcd-2
    - wait: 10s
    - { kubectl: create configmap after-2 --request-timeout=8s }
    - wait: 10s
    - stop: etcd-3
    - wait: 10s
    - { kubectl: create configmap after-3 --request-timeout=8s }
    - wait: 10s
    - stop: etcd-4
    - wait: 10s
    - { kubectl: create configmap after-4 --request-timeout=8s }
    - wait: 10s
  every: 5s
  plot:
    - { text: leader, color: ready, count: { members: leader } }
    - { text: follower, color: app-2, count: { members: follower } }
    - { text: leaderless, color: warning, count: { members: leaderless } }
    - { text: stopped, color: failed, count: { members: stopped } }
  figure: { measure: last, count: { objects: configmaps/default/after-* } }
