minutes: 3
number: 17
topic: api
exams: [cka/architecture, ckad/observability]
after: [first-pod]
asks: [how-so-fast, do-they-poll]
keywords: list-watch informer watch cache resourceVersion polling
terms: [term-watch, term-informer, term-resource-version, term-relist]
commands:
  - kubectl get pods --watch --output-watch-events
  - kubectl get pods --watch -v=6
  - kubectl get --raw '/api/v1/pods?watch=1&timeoutSeconds=5'
docs: https://kubernetes.io/docs/reference/using-api/api-concepts/
goal:
  - { object: pods/default/web, has: { status.phase: Running, metadata.labels.tier: "*" } }
steps:
  - question: who-told-them
    view: architecture

  - say: asked-once
    chapter: choose
    do: { restart: kube-scheduler/cp-1 }
    until: { message: "200", to: kube-scheduler/cp-1, about: "/api/v1/pods?*" }
    xray: { part: kube-apiserver, view: watches }
    subjects: [kube-scheduler/cp-1]

  - predict: how-often
    choose:
      - { value: "0", text: never-again }
      - { value: 1+, text: again-and-again }
    answer: { messages: { message: GET, from: kube-scheduler/cp-1, about: "/api/v1/pods?*" }, since: how-often, at: it-is-told }
    wrong: { 1+: M36 }
    hints: 1
    xray: { part: kube-apiserver, view: watches }
    subjects: [kube-scheduler/cp-1]

  - say: it-is-told
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { message: ADDED, to: kube-scheduler/cp-1, about: pods/default/web }
    xray: { part: kube-apiserver, view: watches }
    subjects: [pods/default/web, kube-scheduler/cp-1]

  - say: so-are-all
    until: { object: pods/default/web, has: { status.phase: Running } }
    xray: { part: kube-apiserver, view: watches }
    subjects: [watchers]

  - say: informer-cache
    replaces: [{ step: versions, numbered: no }]
    numbered: no
    until: { message: MODIFIED, to: "kubelet/*", about: pods/default/web }
    xray: { part: kube-apiserver, view: watches }
    subjects: [informer-cache, resource-version]

  - break: break-the-line
    # The 410 after the restart needs a write that is newer than the last change to a Pod.
    until: { message: "200", to: "kubelet/*", about: "*/leases/*" }
    chapter: store
    offer:
      - { text: restart-it, restart: kube-apiserver/cp-1 }
    xray: { part: kube-apiserver, view: watches }
    subjects: [watchers]

  - say: from-where-it-was
    until: { message: ERROR, to: kube-scheduler/cp-1, about: "/api/v1/pods?*" }
    xray: { part: kube-apiserver, view: watches }
    subjects: [kube-scheduler/cp-1, watch-cache]

  - say: lists-again
    numbered: no
    until: { message: ADDED, to: kube-scheduler/cp-1, about: pods/default/web }
    xray: { part: kube-apiserver, view: watches }
    subjects: [kube-scheduler/cp-1, relisted]

  - try: your-change
    hints: 3
    solution: { kubectl: "label pod web tier=front" }
    xray: { part: kube-apiserver, view: watches }
    subjects: [kube-scheduler/cp-1]

  - say: heard-again
    until: { object: pods/default/web, has: { metadata.labels.tier: "*" } }
    xray: { part: kube-apiserver, view: watches }
    subjects: [kube-scheduler/cp-1]

  - check: who-tells
    click: part
    answer: { sender: { message: ADDED, to: kube-scheduler/cp-1, about: pods/default/web } }
    wrong: { etcd: M05, kubectl: M01, kube-controller-manager: M03 }
    subjects: [kube-scheduler]

  - end: a-copy-for-everyone
