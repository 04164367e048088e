minutes: 2
number: 2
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

  - say: asked
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { message: POST, from: kubectl, about: pods/default/web }
    subjects: [kubectl, kube-apiserver, kubectl~kube-apiserver/cp-1]

  - say: written
    chapter: store
    until: { prints: pod/web created }
    subjects: [pods/default/web, "field:spec.nodeName", "field:status.phase", kubectl]

  - predict: who-starts-it
    chapter: choose
    click: part
    answer: { sender: { message: StartContainer, about: "*default/web*" } }
    wrong: { kube-scheduler: M02, kube-apiserver: M04, kubectl: M04 }
    subjects: [pods/default/web, "field:spec.nodeName", "field:status.phase", "kubelet/*"]

  - say: node-chosen
    until: { object: pods/default/web, has: { spec.nodeName: "*" } }
    names: { node: spec.nodeName }
    subjects: [pods/default/web, "field:spec.nodeName", "field:status.phase", kube-scheduler, "kube-scheduler/cp-1~kube-apiserver/cp-1"]

  - say: noticed
    chapter: start
    until: { message: ADDED, to: "kubelet/*", about: pods/default/web }
    subjects: [pods/default/web, "field:spec.nodeName", "field:status.phase", "kubelet/{node}", "kube-apiserver/cp-1~kubelet/{node}"]

  - say: image
    until: { message: PullImage, about: "*default/web*" }
    subjects: ["kubelet/{node}", "containerd/{node}", "kubelet/{node}~containerd/{node}"]

  - say: pulled
    numbered: no
    until: { message: CreateContainer, about: "*default/web*" }
    xray: { part: kubelet, about: pods/default/web }
    subjects: [image, pull]

  - say: runs
    chapter: end
    until: { object: pods/default/web, has: { status.phase: Running } }
    subjects: [pods/default/web, "field:spec.nodeName", "field:status.phase", "kubelet/{node}", "kubelet/{node}~kube-apiserver/cp-1"]

  - break: now-break-it
    offer:
      - { text: misspelt, kubectl: "run {broken} --image=ngnix:1.27" }
    subjects: [kubectl, pods/default/web]

  - say: no-such-image
    until: { object: "pods/default/{broken}", has: { status.containerStatuses.0.state.waiting.reason: "Err*" } }
    xray: { part: kubelet, about: "pods/default/{broken}" }
    subjects: [image, problem, status]

  - check: who-chose-the-node
    click: part
    answer: { sender: { message: POST, about: "*/pods/web/binding" } }
    wrong: { kube-apiserver: M04, kube-controller-manager: M03 }
    subjects: [pods/default/web]

  - end: that-is-it
    do: { kubectl: "delete pod {broken}" }
