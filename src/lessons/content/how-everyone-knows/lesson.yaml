minutes: 3
number: 17
exams: [cka/architecture, ckad/observability]
after: [first-pod]
asks: [how-so-fast, do-they-poll]
keywords: list-watch informer watch cache resourceVersion polling
goal:
  - { object: pods/default/web, has: { status.phase: Running, metadata.labels.tier: "*" } }
steps:
  - question: who-told-them
    lights: ["kube-scheduler/cp-1", "kube-controller-manager/cp-1"]

  - say: asked-once
    chapter: choose
    do: { restart: kube-scheduler/cp-1 }
    until: { message: GET, from: kube-scheduler/cp-1, about: "/api/v1/pods?*" }

  - predict: how-often
    choose:
      - { value: "0", text: never-again }
      - { value: 1+, text: again-and-again }
    answer: { messages: { message: GET, from: kube-scheduler/cp-1, about: "/api/v1/pods?*" }, since: how-often, at: it-is-told }
    wrong: { 1+: M36 }
    lights: ["kube-scheduler/cp-1"]
    hints: 1

  - say: it-is-told
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { message: ADDED, to: kube-scheduler/cp-1, about: pods/default/web }

  - say: so-are-all
    until: { object: pods/default/web, has: { status.phase: Running } }
    lights: [pods/default/web]

  - break: break-the-line
    chapter: store
    lights: ["kube-apiserver/cp-1"]
    offer:
      - { text: restart-it, restart: kube-apiserver/cp-1 }

  - say: from-where-it-was
    until: { message: "200", to: kube-scheduler/cp-1, about: "/api/v1/pods?*resourceVersion=*" }

  - try: your-change
    lights: [pods/default/web]
    hints: 3
    solution: { kubectl: "label pod web tier=front" }

  - say: heard-again
    until: { object: pods/default/web, has: { metadata.labels.tier: "*" } }
    lights: [pods/default/web]

  - check: who-tells
    click: part
    answer: { sender: { message: ADDED, to: kube-scheduler/cp-1, about: pods/default/web } }
    wrong: { etcd: M05, kubectl: M01, kube-controller-manager: M03 }

  - end: a-copy-for-everyone
