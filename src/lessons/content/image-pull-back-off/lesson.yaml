minutes: 3
number: 34
topic: nodes
exams: [cka/troubleshooting, ckad/observability]
after: [first-pod]
asks: [stuck-in-back-off, is-my-shop-down]
keywords: ImagePullBackOff ErrImagePull registry image tag not found rollout
terms: [term-error, term-back-off, term-tag, term-secret]
commands:
  - kubectl describe pod POD
  - kubectl events --for pod/POD
  - kubectl rollout status deployment/NAME
docs: https://kubernetes.io/docs/concepts/containers/images/#imagepullbackoff
goal:
  - { object: deployments.apps/default/shop, has: { spec.template.spec.containers.0.image: "nginx:1.28", status.updatedReplicas: 3, status.readyReplicas: 3, status.replicas: 3 } }
steps:
  - question: who-waits-for-what

  - say: shop-runs
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    subjects: ["pods/default/shop-*"]

  - break: a-new-version
    offer:
      - { text: mistype-it, kubectl: "set image deployment/shop nginx=nginx:1.82" }
    subjects: [deployments.apps/default/shop, "field:spec.template.spec.containers.0.image", "pods/default/shop-*"]

  - say: it-is-asked-for
    chapter: start
    until: { message: PullImage, from: "kubelet/*" }
    xray: { part: kubelet, about: "pods/default/shop-*" }
    subjects: [image]

  - say: there-is-none
    until: { object: "pods/default/shop-*", has: { status.containerStatuses.0.state.waiting.reason: ErrImagePull } }
    names: { new: metadata.name, node: spec.nodeName }
    subjects: [deployments.apps/default/shop, "field:spec.template.spec.containers.0.image", "pods/default/shop-*"]

  - predict: who-tries-again
    click: part
    answer: { sender: { message: PullImage } }
    wrong: { kube-scheduler: not-its-job, kube-controller-manager: not-its-job, kube-apiserver: M04, containerd: only-when-told }
    subjects: ["pods/default/{new}"]

  - say: it-waits
    until: { object: "pods/default/{new}", has: { status.containerStatuses.0.state.waiting.reason: ImagePullBackOff } }
    subjects: ["pods/default/{new}", "field:status", "time:pods/default/{new}"]

  - say: asked-again
    until: { message: PullImage, from: "kubelet/*" }
    subjects: ["pods/default/{new}", "field:spec.containers.0.image", "kubelet/{node}", "time:pods/default/{new}"]

  - check: how-many-serve
    choose: [0, 2, 3]
    answer: { field: status.readyReplicas, of: deployments.apps/default/shop }
    wrong: { "0": old-ones-stay, "2": old-ones-stay }
    subjects: [deployments.apps/default/shop, "field:spec.replicas", "field:spec.strategy.rollingUpdate.maxUnavailable"]

  - say: rollout-stalls
    numbered: no
    subjects: [deployments.apps/default/shop, "field:spec.replicas", "field:status.readyReplicas", "pods/default/shop-*"]

  - say: the-reason
    do: { kubectl: "describe pod {new}" }
    until: { prints: "not found" }
    show: { events: "pods/default/{new}", mark: [not found] }

  - try: mend-it
    numbered: no
    hints: 3
    solution: { kubectl: "set image deployment/shop nginx=nginx:1.28" }
    subjects: [deployments.apps/default/shop, "field:spec.template.spec.containers.0.image", "pods/default/shop-*"]

  - say: fixed
    numbered: no
    until:
      object: deployments.apps/default/shop
      has: { spec.template.spec.containers.0.image: "nginx:1.28", status.updatedReplicas: 3, status.readyReplicas: 3, status.replicas: 3 }
    subjects: [deployments.apps/default/shop, "field:spec.template.spec.containers.0.image", "pods/default/shop-*"]

  - end: put-right
