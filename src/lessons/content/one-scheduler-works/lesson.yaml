minutes: 3
number: 42
exams: [cka/architecture]
after: [first-pod]
asks: [why-three, same-as-etcd]
keywords: leader election Lease kube-scheduler kube-controller-manager high availability HA
world: standard+standbys
goal:
  - { object: pods/default/three, has: { status.phase: Running } }
steps:
  - question: why-not-placed-twice
    names: { leader: { leader: kube-scheduler } }
    lights: ["{leader}"]

  - say: one-places-it
    chapter: choose
    do: { kubectl: "run one --image=nginx:1.27" }
    until: { message: POST, from: "kube-scheduler/*", about: "*/binding" }

  - say: a-lease
    chapter: store
    until: { message: PUT, from: "{leader}", about: "*leases*" }

  - predict: how-long
    choose: [0, 15, 60]
    answer: { seconds-since: how-long, at: taken-over }
    wrong: { "0": nobody-is-told, "60": no-node }
    lights: ["{leader}"]
    hints: 2

  - break: crash-it
    lights: ["{leader}"]
    offer:
      - { text: crash-the-leader, crash: "{leader}" }

  - say: nobody-sees-it
    lights: ["{leader}"]

  - say: two-waits
    chapter: choose
    do: { kubectl: "run two --image=nginx:1.27" }
    until: { object: pods/default/two }

  - say: taken-over
    until: { object: pods/default/two, has: { spec.nodeName: "*" } }
    names: { second: { leader: kube-scheduler }, last: { leader: kube-scheduler, nth: 1 } }
    lights: ["{second}", pods/default/two]

  - check: is-one-enough
    choose:
      - { value: "1", text: it-is-placed }
      - { value: "0", text: it-waits }
    answer: { count: pods/default/three, has: { spec.nodeName: "*" }, at: one-is-enough }
    wrong: { "0": M27 }
    lights: ["{last}"]

  - say: the-last-one
    do: { crash: "{second}" }
    lights: ["{last}"]

  - end: one-is-enough
    do: { kubectl: "run three --image=nginx:1.27" }
    lights: ["{last}"]
