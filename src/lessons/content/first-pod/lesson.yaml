minutes: 2
number: 2
exams: [cka/workloads]
asks: [after-enter, created-not-running]
keywords: kubectl run kubelet ErrImagePull ImagePullBackOff
goal:
  - { object: pods/default/web, has: { status.phase: Running } }
  - { gone: pods/default/lost }
steps:
  - question: from-command-to-running
    lights: [kubectl]

  - say: asked
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { message: POST, from: kubectl, about: pods/default/web }

  - say: written
    chapter: store
    until: { object: pods/default/web }
    lights: [etcd-1, etcd-2, etcd-3]

  - predict: who-starts-it
    chapter: choose
    click: part
    answer: { sender: { message: StartContainer, about: "*default/web*" } }
    wrong: { kube-scheduler: M02, kube-apiserver: M04, kubectl: M04 }

  - say: node-chosen
    until: { object: pods/default/web, has: { spec.nodeName: "*" } }
    names: { node: spec.nodeName }
    lights: ["kube-scheduler/cp-1"]

  - say: noticed
    chapter: start
    until: { message: ADDED, to: "kubelet/*", about: pods/default/web }

  - say: image
    until: { message: PullImage, about: "*default/web*" }

  - say: runs
    chapter: end
    until: { object: pods/default/web, has: { status.phase: Running } }

  - break: now-break-it
    offer:
      - { text: misspelt, kubectl: "run lost --image=ngnix:1.27" }

  - say: no-such-image
    until: { object: pods/default/lost, has: { status.containerStatuses.0.state.waiting.reason: "Err*" } }

  - check: who-chose-the-node
    click: part
    answer: { sender: { message: POST, about: "*/pods/web/binding" } }
    wrong: { kube-apiserver: M04, kube-controller-manager: M03 }

  - end: that-is-it
    do: { kubectl: "delete pod lost" }
