minutes: 3
number: 34
exams: [cka/troubleshooting, ckad/observability]
after: [first-pod]
asks: [stuck-in-back-off, is-my-shop-down]
keywords: ImagePullBackOff ErrImagePull registry image tag not found rollout
goal:
  - { object: deployments.apps/default/shop, has: { spec.template.spec.containers.0.image: "nginx:1.28", status.updatedReplicas: 3, status.readyReplicas: 3, status.replicas: 3 } }
steps:
  - question: who-waits-for-what

  - say: shop-runs
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    lights: ["pods/default/shop-*"]

  - break: a-new-version
    offer:
      - { text: mistype-it, kubectl: "set image deployment/shop nginx=nginx:1.82" }

  - say: it-is-asked-for
    chapter: start
    until: { message: PullImage, from: "kubelet/*" }

  - say: there-is-none
    until: { object: "pods/default/shop-*", has: { status.containerStatuses.0.state.waiting.reason: ErrImagePull } }
    names: { new: metadata.name, node: spec.nodeName }

  - predict: who-tries-again
    click: part
    answer: { sender: { message: PullImage } }
    wrong: { kube-scheduler: not-its-job, kube-controller-manager: not-its-job, kube-apiserver: M04, containerd: only-when-told }
    lights: ["pods/default/{new}"]

  - say: it-waits
    until: { object: "pods/default/{new}", has: { status.containerStatuses.0.state.waiting.reason: ImagePullBackOff } }

  - say: asked-again
    until: { message: PullImage, from: "kubelet/*" }

  - check: how-many-serve
    choose: [0, 2, 3]
    answer: { field: status.readyReplicas, of: deployments.apps/default/shop }
    wrong: { "0": old-ones-stay, "2": old-ones-stay }
    lights: ["pods/default/shop-*"]

  - say: the-reason
    do: { kubectl: "describe pod {new}" }
    until: { prints: "not found" }
    lights: ["pods/default/{new}"]

  - try: mend-it
    numbered: no
    lights: ["pods/default/{new}"]
    hints: 3
    solution: { kubectl: "set image deployment/shop nginx=nginx:1.28" }

  - end: put-right
