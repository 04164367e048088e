minutes: 2
number: 39
topic: workloads
exams: [cka/troubleshooting, ckad/deployment]
after: [rolling-update, kube-proxy-stopped]
asks: [errors-at-each-deploy, lose-none]
keywords: 502 503 SIGTERM preStop terminationGracePeriodSeconds graceful shutdown zero downtime Deployment
terms: [term-sigterm, term-endpoint-removal, term-prestop, term-grace-period]
commands:
  - kubectl get endpointslices --watch
  - kubectl explain pod.spec.containers.lifecycle.preStop
  - kubectl explain pod.spec.terminationGracePeriodSeconds
docs: https://kubernetes.io/docs/tutorials/services/pods-and-endpoint-termination-flow/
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
    subjects: [services/default/shop, "pods/default/shop-*"]

  - say: people-come
    do: { traffic: "http://192.0.2.10:30080/", per-second: 40 }
    # For the first second, the rules have only the Pod that was ready first.
    until: { requests: "200", count: 100 }
    subjects: [clients, service, "pods/default/shop-*"]

  - predict: is-any-lost
    chapter: control
    choose:
      - { value: "0", text: none }
      - { value: 1+, text: some }
    answer: { requests: "E*", at: in-vain }
    wrong: { "0": three-at-all-times }
    subjects: [clients, "pods/default/shop-*"]

  - break: a-new-version
    offer:
      - { text: ship-it, kubectl: "set image deployment/shop shop=nginx:1.28" }
    subjects: ["pods/default/shop-*"]

  - say: two-messages
    until: { object: "pods/default/shop-*", has: { metadata.deletionTimestamp: "*" } }
    names: { old: metadata.name, node: spec.nodeName }
    subjects: ["pods/default/{old}", "kube-apiserver~kubelet/{node}", kube-apiserver~kube-controller-manager]

  - say: too-early
    chapter: start
    until: { state: Exited, chart: container, about: "default/{old}/*" }
    xray: { part: lost-requests, about: "pods/default/{old}" }
    subjects: [endpoint-removal, container-shutdown]

  - check: how-many-run
    choose: [2, 3]
    answer: { running: "default/shop-*" }
    wrong: { 2: one-too-few }
    xray: { part: lost-requests, about: "pods/default/{old}" }
    subjects: [container-shutdown]

  - say: in-vain
    until: { requests: "E*", count: 3 }
    xray: { part: lost-requests }
    subjects: [requests, lost-count]

  - say: all-new
    until: { requests: "200", count: 300 }
    names: { lost: { requests: "E*" } }
    subjects: [clients, "pods/default/shop-*"]

  - say: no-prestop
    numbered: no
    show:
      yaml: deployments.apps/default/shop
      mark: [spec.template.spec.containers.0.lifecycle.preStop]
      context: [spec.template.spec.containers.0.image, spec.template.spec.terminationGracePeriodSeconds]

  - end: a-pause-before-the-end

dial:
  values: [0, 1, 2, 3, 5]
  setup:
    - kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            replicas: 3
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: nginx:1.27
                    lifecycle: { preStop: { sleep: { seconds: {value} } } }
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: shop }
          spec: { type: NodePort, selector: { app: shop }, ports: [{ port: 80, nodePort: 30080 }] }
    - kubectl: rollout status deployment/shop
    - wait: 2s
    - { delay: "kube-proxy/node-1 ~ kube-apiserver/cp-1", by-ms: 2000 }
    - { traffic: "http://192.0.2.10:30080/", per-second: 30 }
  run:
    - wait: 1s
    - mark: update
    - kubectl: set image deployment/shop shop=nginx:1.28
    - wait: 27s
  every: 500ms
  plot:
    - { text: failed, color: failed, count: &failed { responses: "E*" } }
    - { text: answered, color: app-1, count: { responses: 200 } }
  figure: { measure: total, count: *failed }
