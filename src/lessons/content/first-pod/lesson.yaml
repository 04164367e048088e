minutes: 2
number: 1
topic: workloads
exams: [cka/workloads]
asks: [after-enter, created-not-running]
keywords: kubectl run kubelet ErrImagePull ImagePullBackOff
renamed: { broken: { now: bad-image, was: lost } }
terms: [term-pod, term-pending, term-scheduler, term-kubelet]
commands:
  - kubectl run web --image=nginx:1.27
  - kubectl get pod web -o wide
  - kubectl describe pod web
  - kubectl delete pod web
docs: https://kubernetes.io/docs/concepts/workloads/pods/
goal:
  - { object: pods/default/web, has: { status.phase: Running } }
  - { gone: "pods/default/{broken}" }
steps:
  - question: from-command-to-running
    subjects: [kubectl, control-plane, "with:command=run web --image=nginx:1.27", "if:control-plane"]

  - say: asked
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { message: POST, from: kubectl, about: pods/default/web }
    subjects: ["motion:request", pods/default/web]

  - say: written
    chapter: store
    until: { prints: pod/web created }
    subjects: ["motion:store", pods/default/web]

  - predict: who-starts-it
    chapter: choose
    click: part
    answer: { sender: { message: StartContainer, about: "*default/web*" } }
    wrong: { kube-scheduler: M02, kube-apiserver: M04, kubectl: M04 }
    subjects: [pods/default/web, "field:spec.nodeName", "field:status.phase", "kubelet/*"]

  - say: node-chosen
    until: { object: pods/default/web, has: { spec.nodeName: "*" } }
    names: { node: spec.nodeName }
    subjects: ["motion:bind", pods/default/web]

  - say: noticed
    chapter: start
    until: { message: ADDED, to: "kubelet/*", about: pods/default/web }
    subjects: ["motion:deliver", pods/default/web]

  - say: pulled
    numbered: no
    replaces: [image]
    until: { message: CreateContainer, about: "*default/web*" }
    subjects: ["motion:pull", pods/default/web]

  - say: runs
    chapter: end
    until: { object: pods/default/web, has: { status.phase: Running } }
    subjects: ["motion:status", pods/default/web]

  - break: now-break-it
    offer:
      - { text: misspelt, kubectl: "run {broken} --image=ngnix:1.27" }
    subjects: [kubectl, "with:command=run {broken} --image=ngnix:1.27", "if:kubectl=image: ngnix"]

  - say: no-such-image
    until: { object: "pods/default/{broken}", has: { status.containerStatuses.0.state.waiting.reason: "Err*" } }
    wait: 1s
    subjects: ["motion:pull", "pods/default/{broken}"]

  - check: who-chose-the-node
    click: part
    answer: { sender: { message: POST, about: "*/pods/web/binding" } }
    wrong: { kube-apiserver: M04, kube-controller-manager: M03 }
    subjects: [pods/default/web]

  - end: that-is-it
    do: { kubectl: "delete pod {broken}" }
    subjects: ["motion:summary", pods/default/web]
