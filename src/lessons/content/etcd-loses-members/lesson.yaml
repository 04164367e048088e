minutes: 3
number: 42b
topic: control-plane
exams: [cka/architecture, cka/troubleshooting]
after: [api-server-dies]
asks: [why-three, two-are-dead, why-odd]
keywords: etcd Raft quorum majority leader control plane nodes scale down cluster 3 1 odd members
renamed:
  pod1: { now: web-1, was: one }
  pod2: { now: web-2, was: two }
goal:
  - { object: "pods/default/{pod2}", has: { status.phase: Running } }
terms: [term-member, term-quorum, term-fault-tolerance, term-split-brain]
commands:
  - etcdctl member list -w table
  - etcdctl endpoint health --cluster
  - kubectl get --raw=/readyz/etcd
docs: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
steps:
  - question: how-many-may-go
    subjects: ["raft:members"]

  - predict: with-two-left
    choose:
      - { value: "1", text: stored }
      - { value: "0", text: not-stored }
    answer: { count: "pods/default/{pod1}", at: one-is-stored }
    wrong: { "0": all-needed }
    subjects: ["raft:members", etcd-3, "if:etcd-3=stopped", "if:apiserver=kubectl run {pod1} …"]

  - break: one-goes
    offer:
      - { text: off-3, stop: etcd-3 }
    subjects: ["raft:members", etcd-3, "if:etcd-3=stopped"]

  - say: two-are-left
    wait: 3s
    subjects: ["raft:quorum", etcd-3]

  - say: one-is-stored
    chapter: store
    do: { kubectl: "run {pod1} --image=nginx:1.27" }
    until: { object: "pods/default/{pod1}" }
    subjects: ["raft:commit", "pods/default/{pod1}"]

  - say: one-runs
    until: { object: "pods/default/{pod1}", has: { status.phase: Running } }
    subjects: ["raft:quorum", "pods/default/{pod1}"]

  - say: another-goes
    do: { stop: etcd-2 }
    subjects: ["raft:quorum", etcd-1, "pods/default/{pod1}", "hide:states"]

  - say: no-majority
    do: { kubectl: "run {pod2} --image=nginx:1.27" }
    until: { prints: "rror" }
    subjects: ["raft:quorum", "pods/default/{pod2}", "pods/default/{pod1}", "hide:states"]

  - check: what-of-the-first
    choose:
      - { value: "1", text: it-runs }
      - { value: "0", text: it-stopped }
    answer: { running: "default/{pod1}" }
    wrong: { "0": M12 }
    subjects: ["raft:quorum", "pods/default/{pod1}", "hide:states", "if:pods/default/{pod1}"]

  - say: still-running
    numbered: no
    subjects: ["raft:quorum", "pods/default/{pod1}"]

  - say: they-are-back
    do: { heal: all }
    until: { state: Leader, chart: raft-role }
    wait: 2s
    subjects: ["raft:quorum", "pods/default/{pod1}"]

  - say: write-succeeds
    numbered: no
    do: { kubectl: "run {pod2} --image=nginx:1.27" }
    until: { object: "pods/default/{pod2}", has: { status.phase: Running } }
    subjects: ["raft:quorum", "pods/default/{pod2}"]

  - end: more-than-half
    subjects: ["raft:quorum"]

dial:
  values: [3, 4, 5]
  worlds: [standard, standard+etcd-4, standard+etcd-5]
  start: 4
  run:
    - stop: [etcd-2, etcd-3]
    - wait: 10s
  subjects: ["raft:quorum"]
