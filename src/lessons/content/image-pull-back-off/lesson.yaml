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
setup:
  - do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
steps:
  - question: who-waits-for-what
    replaces: [shop-runs]
    subjects: ["pull:deployments.apps/default/shop", "with:tag=1.28", "if:arrow:*node-1>registry*=failing"]

  - break: a-new-version
    offer:
      - { text: mistype-it, kubectl: "set image deployment/shop nginx=nginx:1.82" }
    subjects: ["pull:deployments.apps/default/shop", "with:tag=1.28", "if:deployments.apps/default/shop=nginx:1.82"]

  - say: there-is-none
    replaces: [it-is-asked-for]
    chapter: start
    until: { object: "pods/default/shop-*", has: { status.containerStatuses.0.state.waiting.reason: ErrImagePull } }
    names: { new: metadata.name, node: spec.nodeName }
    subjects: ["pull:deployments.apps/default/shop", "hide:caller", "hide:time", "hide:ready", "with:tag=1.28"]

  - predict: who-tries-again
    choose:
      - { value: kube-controller-manager, text: the-controller }
      - kubelet
      - containerd
    answer: { sender: { message: PullImage } }
    wrong: { kube-controller-manager: not-its-job, containerd: only-when-told }
    subjects: ["pull:deployments.apps/default/shop", "hide:caller", "hide:time", "hide:ready", "with:tag=1.28"]

  - say: it-waits
    replaces: [asked-again]
    until: { object: "pods/default/{new}", has: { status.containerStatuses.0.state.waiting.reason: ImagePullBackOff } }
    wait: 55s
    subjects: ["pull:deployments.apps/default/shop", "hide:ready", "with:tag=1.28"]

  - check: how-many-serve
    choose: [0, 2, 3]
    answer: { field: status.readyReplicas, of: deployments.apps/default/shop }
    wrong: { "0": old-ones-stay, "2": old-ones-stay }
    subjects: ["pull:deployments.apps/default/shop", "hide:states", "with:tag=1.28"]

  - say: rollout-stalls
    numbered: no
    subjects: ["pull:deployments.apps/default/shop", "with:ready", "with:tag=1.28"]

  - say: the-reason
    do: { kubectl: "describe pod {new}" }
    until: { prints: "not found" }
    subjects: ["pull:deployments.apps/default/shop", "with:event", "with:tag=1.28"]

  - try: mend-it
    numbered: no
    hints: 3
    solution: { kubectl: "set image deployment/shop nginx=nginx:1.28" }
    subjects: ["pull:deployments.apps/default/shop", "with:event", "with:tag=1.28"]

  - say: fixed
    numbered: no
    until:
      object: deployments.apps/default/shop
      has: { spec.template.spec.containers.0.image: "nginx:1.28", status.updatedReplicas: 3, status.readyReplicas: 3, status.replicas: 3 }
    subjects: ["pull:deployments.apps/default/shop"]

  - end: put-right
    subjects: ["recall:it-waits"]
