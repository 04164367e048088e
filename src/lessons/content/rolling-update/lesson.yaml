minutes: 4
number: 11
topic: workloads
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
  - { object: "pods/default/shop-*", has: { spec.containers.0.name: nginx, status.containerStatuses.0.ready: true }, count: 3 }
  - { object: deployments.apps/default/db, has: { status.readyReplicas: 1 } }
setup:
  - do:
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
    wait: 1s
steps:
  - question: without-a-gap
    replaces: [three-old]
    subjects: ["rollout:deployments.apps/default/shop", "hide:limits", "with:next=nginx:1.28"]

  - predict: how-many-old
    choose: [0, 2, 3]
    answer: { running: "default/shop-*", at: one-more }
    wrong: { "0": all-at-once }
    subjects: ["rollout:deployments.apps/default/shop", "hide:limits", "with:next=nginx:1.28"]

  - say: one-more
    replaces: [second-set, { step: the-limits, numbered: no }]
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
    until: { object: "pods/default/shop-*", has: { spec.containers.0.image: "nginx:1.28", spec.nodeName: "*" } }
    subjects: ["rollout:deployments.apps/default/shop"]

  - say: one-may-go
    chapter: start
    until: { object: "pods/default/shop-*", has: { spec.containers.0.image: "nginx:1.27", metadata.deletionTimestamp: "*" } }
    subjects: ["rollout:deployments.apps/default/shop"]

  - say: all-new
    until: { object: "pods/default/shop-*", has: { spec.containers.0.image: "nginx:1.27" }, count: 0 }
    subjects: ["rollout:deployments.apps/default/shop"]

  - check: does-it-spread
    numbered: no
    choose: [0, 2, 3]
    answer: { running: "default/shop-*", at: way-out }
    wrong: { "2": one-was-taken }
    subjects: ["rollout:deployments.apps/default/shop", "hide:limits", "with:next=ngnix:1.29", "with:broken"]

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
    subjects: ["rollout:deployments.apps/default/shop", "hide:limits", "with:next=ngnix:1.29", "with:broken"]

  - try: way-out
    numbered: no
    replaces: [it-stops-there, how-many-serve]
    until: { object: "pods/default/shop-*", has: { status.containerStatuses.0.state.waiting.reason: "Err*" } }
    hints: 3
    solution: { kubectl: "rollout undo deployment/shop" }
    subjects: ["rollout:deployments.apps/default/shop"]

  - say: rolled-back
    numbered: no
    # Any image that works ends the task, not only the previous one.
    until:
      object: deployments.apps/default/shop
      has: { status.updatedReplicas: 3, status.readyReplicas: 3, status.replicas: 3 }
    names: { image: spec.template.spec.containers.0.image }
    subjects: ["rollout:deployments.apps/default/shop"]

  - say: back-again
    chapter: end
    until: { object: "pods/default/shop-*", has: { spec.containers.0.image: "ngnix:*" }, count: 0 }
    subjects: ["rollout:deployments.apps/default/shop"]

  - say: in-your-app
    added: yes
    do:
      kubectl: apply -f shop.yaml
      files: { shop.yaml: "@course-app after 10" }
    until: { object: "pods/default/shop-*", has: { spec.containers.0.name: nginx, status.containerStatuses.0.ready: true }, count: 3 }
    wait: 3s
    manifest: { file: shop.yaml, object: Deployment/shop, fields: [spec.template.spec.containers.0.image] }

  - end: your-app
    app: shop.yaml

dial:
  step: back-again
  values: [1, 2, 3, 6]
  setup:
    - kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            replicas: 6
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
    - kubectl: set image deployment/shop shop=nginx:1.28
    - wait: 45s
  subjects: ["rollout:deployments.apps/default/shop"]
