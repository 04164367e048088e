minutes: 3
number: 11
exams: [cka/workloads, ckad/design, ckad/deployment]
after: [it-comes-back]
asks: [no-downtime, image-is-missing]
keywords: Deployment rollout undo maxSurge maxUnavailable rollback zero downtime
terms: [term-rolling, term-surge, term-unavailable, term-rollback]
commands:
  - kubectl create deployment shop --image=nginx:1.27 --replicas=3
  - kubectl set image deployment/shop nginx=nginx:1.28
  - kubectl rollout status deployment/shop
  - kubectl rollout undo deployment/shop
docs: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
goal:
  - { object: "pods/default/shop-*", has: { status.phase: Running, spec.containers.0.image: "nginx:1.28" }, count: 3 }
  - { object: "pods/default/shop-*", has: { spec.containers.0.image: "ngnix:*" }, count: 0 }
steps:
  - question: without-a-gap

  - say: three-old
    do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 3
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: nginx:1.27
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 3 }
    subjects: [deployments.apps/default/shop, "field:spec.template.spec.containers.0.image", "field:spec.replicas", "pods/default/shop-*"]

  - predict: how-many-old
    choose: [0, 2, 3]
    answer: { running: "default/shop-*", at: one-more }
    wrong: { "0": all-at-once }
    subjects: [deployments.apps/default/shop, "field:spec.template.spec.containers.0.image", "field:spec.replicas", "pods/default/shop-*"]

  - say: second-set
    chapter: control
    do:
      kubectl: apply -f shop-1.28.yaml
      files:
        shop-1.28.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 3
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: nginx:1.28
    until: { object: "replicasets.apps/default/shop-*", count: 2 }
    names: { second: metadata.name }
    subjects: ["replicasets.apps/default/shop-*", kube-controller-manager, "pods/default/shop-*"]

  - say: one-more
    until: { object: "pods/default/shop-*", has: { spec.containers.0.image: "nginx:1.28", spec.nodeName: "*" } }
    names: { first: metadata.name }
    subjects: ["replicasets.apps/default/shop-*", "pods/default/shop-*"]

  - say: the-limits
    numbered: no
    subjects: [deployments.apps/default/shop, "field:spec.template.spec.containers.0.image", "field:spec.strategy.rollingUpdate.maxSurge", "field:spec.strategy.rollingUpdate.maxUnavailable", "pods/default/shop-*"]

  - say: one-may-go
    chapter: start
    until: { object: "pods/default/shop-*", has: { spec.containers.0.image: "nginx:1.27", metadata.deletionTimestamp: "*" } }
    names: { old: metadata.name }
    subjects: [deployments.apps/default/shop, "field:spec.template.spec.containers.0.image", "field:spec.strategy.rollingUpdate.maxSurge", "field:spec.strategy.rollingUpdate.maxUnavailable", "pods/default/shop-*"]

  - say: all-new
    until: { object: "pods/default/shop-*", has: { spec.containers.0.image: "nginx:1.27" }, count: 0 }
    subjects: ["replicasets.apps/default/shop-*", "pods/default/shop-*"]

  - break: a-bad-one
    chapter: control
    offer:
      - text: ship-it
        kubectl: apply -f shop-bad.yaml
        files:
          shop-bad.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              replicas: 3
              selector: { matchLabels: { app: shop } }
              template:
                metadata: { labels: { app: shop } }
                spec:
                  containers:
                    - name: shop
                      image: ngnix:1.29
    subjects: [deployments.apps/default/shop, "field:spec.template.spec.containers.0.image", "field:spec.replicas", "pods/default/shop-*"]

  - say: it-stops-there
    until: { object: "pods/default/shop-*", has: { status.containerStatuses.0.state.waiting.reason: "Err*" } }
    names: { bad: metadata.name }
    subjects: [deployments.apps/default/shop, "field:spec.template.spec.containers.0.image", "field:spec.strategy.rollingUpdate.maxSurge", "field:spec.strategy.rollingUpdate.maxUnavailable", "pods/default/shop-*"]

  - check: how-many-serve
    choose: [0, 2, 3]
    answer: { running: "default/shop-*" }
    wrong: { "2": one-was-taken }
    subjects: [deployments.apps/default/shop, "field:spec.template.spec.containers.0.image", "field:spec.strategy.rollingUpdate.maxSurge", "field:spec.strategy.rollingUpdate.maxUnavailable"]

  - try: way-out
    numbered: no
    hints: 3
    solution: { kubectl: "rollout undo deployment/shop" }
    subjects: [deployments.apps/default/shop, "field:spec.template.spec.containers.0.image", "field:spec.replicas", "pods/default/shop-*"]

  - say: rolled-back
    numbered: no
    until:
      object: deployments.apps/default/shop
      has: { spec.template.spec.containers.0.image: "nginx:1.28", status.updatedReplicas: 3, status.readyReplicas: 3, status.replicas: 3 }
    subjects: [deployments.apps/default/shop, "field:spec.template.spec.containers.0.image", "field:spec.replicas", "pods/default/shop-*"]

  - end: back-again

dial:
  values: [1, 2, 3, 4, 8]
  setup:
    - kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            replicas: 8
            strategy: { rollingUpdate: { maxSurge: {value}, maxUnavailable: 0 } }
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: nginx:1.27
                    readinessProbe: { initialDelaySeconds: 4, periodSeconds: 1, tcpSocket: { port: 80 } }
    - kubectl: rollout status deployment/shop
  run:
    - wait: 4s
    - mark: update
    - kubectl: set image deployment/shop shop=nginx:1.28
    - wait: 56s
  every: 1s
  plot:
    - { text: old, color: app-1, count: { objects: pods/default/*, state: ready, has: { "spec.containers[0].image": "nginx:1.27" } } }
    - { text: new, color: app-2, count: &new { objects: pods/default/*, state: ready, has: { "spec.containers[0].image": "nginx:1.28" } } }
    - { text: starting, color: pending, count: { objects: pods/default/*, state: not-ready } }
  figure: { measure: seconds-until, count: *new, reaches: 8 }
