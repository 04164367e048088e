minutes: 3
number: 42
topic: control-plane
exams: [cka/architecture]
after: [first-pod]
asks: [why-three, same-as-etcd]
keywords: leader election Lease kube-scheduler kube-controller-manager high availability HA
world: standard+standbys
renamed:
  pod1: { now: web-1, was: one }
  pod2: { now: web-2, was: two }
  pod3: { now: web-3, was: three }
goal:
  - { object: "pods/default/{pod3}", has: { status.phase: Running } }
terms: [term-leader-election, term-lease, term-standby, term-failover]
commands:
  - kubectl -n kube-system get leases
  - kubectl -n kube-system get lease kube-scheduler -o yaml
  - kubectl -n kube-system get pods -l component=kube-scheduler
docs: https://kubernetes.io/docs/concepts/architecture/leases/
steps:
  - question: why-not-placed-twice
    names: { leader: { leader: kube-scheduler } }
    subjects: ["leader:kube-scheduler", "hide:lease"]

  - say: one-places-it
    replaces: [a-lease]
    chapter: choose
    do: { kubectl: "run {pod1} --image=nginx:1.27" }
    until: { object: "pods/default/{pod1}", has: { spec.nodeName: "*" } }
    subjects: ["leader:kube-scheduler", "pods/default/{pod1}"]

  - predict: how-long
    hints: 2
    choose: [0, 15, 60]
    answer: { seconds-since: how-long, at: taken-over }
    wrong: { "0": nobody-is-told, "60": no-node }
    subjects: ["leader:kube-scheduler", "hide:time", "pods/default/{pod1}", "if:part:{leader}=failing"]

  - break: crash-it
    offer:
      - { text: crash-the-leader, crash: "{leader}" }
    subjects: ["leader:kube-scheduler", "hide:time", "pods/default/{pod1}", "if:part:{leader}=failing"]

  - say: nobody-sees-it
    subjects: ["leader:kube-scheduler"]

  - say: two-waits
    chapter: choose
    do: { kubectl: "run {pod2} --image=nginx:1.27" }
    until: { object: "pods/default/{pod2}" }
    wait: 7s
    subjects: ["leader:kube-scheduler", "pods/default/{pod2}"]

  - say: taken-over
    until: { object: "pods/default/{pod2}", has: { spec.nodeName: "*" } }
    names: { second: { leader: kube-scheduler }, last: { leader: kube-scheduler, nth: 1 } }
    subjects: ["leader:kube-scheduler", "pods/default/{pod2}"]

  - check: is-one-enough
    choose:
      - { value: "1", text: it-is-placed }
      - { value: "0", text: it-waits }
    answer: { count: "pods/default/{pod3}", has: { spec.nodeName: "*" }, at: schedules-alone }
    wrong: { "0": M27 }
    subjects: ["leader:kube-scheduler", "pods/default/{pod2}", "if:part:{second}=failing"]

  - say: the-last-one
    replaces: [{ step: last-one-leads, numbered: no }]
    do: { crash: "{second}" }
    until: { object: leases.coordination.k8s.io/kube-system/kube-scheduler, has: { spec.leaseTransitions: 2 } }
    subjects: ["leader:kube-scheduler"]

  - say: schedules-alone
    numbered: no
    do: { kubectl: "run {pod3} --image=nginx:1.27" }
    until: { object: "pods/default/{pod3}", has: { spec.nodeName: "*" } }
    subjects: ["leader:kube-scheduler", "pods/default/{pod3}"]

  - end: one-is-enough
    subjects: ["leader:kube-scheduler", "pods/default/{pod3}"]
