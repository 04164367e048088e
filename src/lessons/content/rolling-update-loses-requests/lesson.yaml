minutes: 2
number: 39
exams: [cka/troubleshooting, ckad/deployment]
after: [rolling-update, kube-proxy-stopped]
asks: [errors-at-each-deploy, lose-none]
keywords: 502 503 SIGTERM preStop terminationGracePeriodSeconds graceful shutdown zero downtime Deployment
goal:
  - { object: "pods/default/shop-*", has: { status.phase: Running, spec.containers.0.image: "nginx:1.28" }, count: 3 }
steps:
  - question: does-anybody-notice

  - say: three-serve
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
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: shop
          spec:
            type: NodePort
            selector: { app: shop }
            ports: [{ port: 80, nodePort: 30080 }]
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    lights: ["pods/default/shop-*"]

  - say: people-come
    do: { traffic: "http://192.0.2.10:30080/", per-second: 40 }
    until: { requests: "200", count: 5 }
    lights: ["pods/default/shop-*"]

  - predict: is-any-lost
    chapter: control
    choose:
      - { value: "0", text: none }
      - { value: 1+, text: some }
    answer: { requests: "E*", at: in-vain }
    wrong: { "0": three-at-all-times }
    lights: ["pods/default/shop-*"]

  - break: a-new-version
    offer:
      - { text: ship-it, kubectl: "set image deployment/shop shop=nginx:1.28" }

  - say: two-messages
    until: { object: "pods/default/shop-*", has: { metadata.deletionTimestamp: "*" } }
    names: { old: metadata.name }

  - say: too-early
    chapter: start
    until: { state: Exited, chart: container, about: "default/{old}/*" }

  - check: how-many-run
    choose: [2, 3]
    answer: { running: "default/shop-*" }
    wrong: { 2: one-too-few }

  - say: in-vain
    until: { requests: "E*", count: 3 }

  - say: all-new
    until: { requests: "200", count: 300 }
    names: { lost: { requests: "E*" } }
    lights: ["pods/default/shop-*"]

  - end: a-pause-before-the-end
    lights: ["pods/default/shop-*"]
