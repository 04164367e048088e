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
    subjects: ["watches:pods/default/web", "hide:watches", "hide:filters", "if:record:pods/default/web=kubectl run web …"]

  - say: asked-once
    chapter: choose
    do: { restart: kube-scheduler/cp-1 }
    until: { message: "200", to: kube-scheduler/cp-1, about: "/api/v1/pods?*" }
    subjects: ["watches:pods/default/web", kube-scheduler/cp-1, "hide:filters"]

  - predict: how-often
    choose:
      - { value: "0", text: never-again }
      - { value: 1+, text: again-and-again }
    answer: { messages: { message: GET, from: kube-scheduler/cp-1, about: "/api/v1/pods?*" }, since: how-often, at: it-is-told }
    wrong: { 1+: M36 }
    hints: 1
    subjects: ["watches:pods/default/web", "hide:filters", "if:scheduler", "if:record:pods/default/web=kubectl run web …"]

  - say: it-is-told
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { message: ADDED, to: kube-scheduler/cp-1, about: pods/default/web }
    wait: 1ms
    subjects: ["watches:pods/default/web", "hide:filters", "hide:copies"]

  - check: how-many-kubelets
    numbered: no
    choose: [{ value: "1", text: one-kubelet }, { value: "3", text: all-kubelets }]
    answer: { receivers: { message: ADDED, to: "kubelet/*", about: pods/default/web }, at: so-are-all }
    subjects: ["watches:pods/default/web", "hide:filters", "hide:copies", "if:pods/default/web=nodeName: node-?", "if:kubelet/node-1", "if:kubelet/node-2", "if:kubelet/node-3"]

  - say: so-are-all
    until: { object: pods/default/web, has: { status.phase: Running } }
    wait: 100ms
    subjects: ["watches:pods/default/web", "hide:copies"]

  - break: break-the-line
    replaces: [{ step: informer-cache, numbered: no }, { step: versions, numbered: no }]
    # The 410 after the restart needs a write that is newer than the last change to a Pod.
    until: { message: "200", to: "kubelet/*", about: "*/leases/*" }
    chapter: store
    offer:
      - { text: restart-it, restart: kube-apiserver/cp-1 }
    subjects: ["watches:pods/default/web"]

  - say: from-where-it-was
    until: { message: ERROR, to: kube-scheduler/cp-1, about: "/api/v1/pods?*" }
    subjects: ["watches:pods/default/web", kube-scheduler/cp-1]

  - say: lists-again
    numbered: no
    until: { message: ADDED, to: kube-scheduler/cp-1, about: pods/default/web }
    wait: 6s
    subjects: ["watches:pods/default/web", kube-scheduler/cp-1]

  - try: your-change
    hints: 3
    solution: { kubectl: "label pod web tier=front" }
    subjects: ["watches:pods/default/web", "if:pods/default/web=tier=front"]

  - say: heard-again
    until: { object: pods/default/web, has: { metadata.labels.tier: "*" } }
    wait: 100ms
    subjects: ["watches:pods/default/web"]

  - end: a-copy-for-everyone
    replaces: [who-tells]
    subjects: ["recall:break-the-line"]
