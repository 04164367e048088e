minutes: 2
number: 39
topic: workloads
exams: [cka/troubleshooting, ckad/deployment]
after: [rolling-update, kube-proxy-stopped]
asks: [errors-at-each-deploy, lose-none]
keywords: 502 503 SIGTERM SIGQUIT preStop terminationGracePeriodSeconds graceful shutdown zero downtime Deployment
terms: [term-sigterm, term-endpoint-removal, term-prestop, term-grace-period]
commands:
  - kubectl get endpointslices --watch
  - kubectl explain pod.spec.containers.lifecycle.preStop
  - kubectl explain pod.spec.terminationGracePeriodSeconds
docs: https://kubernetes.io/docs/tutorials/services/pods-and-endpoint-termination-flow/
goal:
  - { object: "pods/default/shop-*", has: { status.phase: Running, spec.containers.0.image: "nginx:1.28" }, count: 3 }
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
    # For the first second, the rules have only the Pod that was ready first.
    wait: 1500ms
  - do: { traffic: "http://192.0.2.10:30080/", per-second: 40 }
    wait: 2500ms
steps:
  - question: does-anybody-notice
    replaces: [three-serve, people-come]
    subjects: ["termination:clients", "if:pod:*=nginx:1.28"]

  - predict: is-any-lost
    chapter: control
    choose:
      - { value: "0", text: none }
      - { value: 1+, text: some }
    answer: { requests: "E*", at: all-new }
    wrong: { "0": three-at-all-times }
    subjects: ["termination:clients", "if:clients", "if:pod:*=nginx:1.28"]

  - break: a-new-version
    offer:
      - { text: ship-it, kubectl: "set image deployment/shop shop=nginx:1.28" }
    subjects: ["termination:clients", "if:pod:*=nginx:1.28"]

  - say: two-messages
    # The Pod on node-1, where the requests enter, loses none of them.
    until: { object: "pods/default/shop-*", has: { metadata.deletionTimestamp: "*", spec.nodeName: node-2 } }
    wait: 20ms
    names: { old: metadata.name, node: spec.nodeName }
    subjects: ["termination:pods/default/{old}", "hide:pods"]

  - say: too-early
    chapter: start
    until: { state: Exited, chart: container, about: "default/{old}/*" }
    wait: 450ms
    subjects: ["termination:pods/default/{old}", "hide:pods"]

  - check: how-many-run
    choose: [2, 3]
    answer: { running: "default/shop-*" }
    wrong: { 2: one-too-few }
    subjects: ["termination:pods/default/{old}", "hide:pods"]

  - say: in-vain
    wait: 800ms
    subjects: ["termination:pods/default/{old}"]

  - say: all-new
    until: { object: "pods/default/shop-*", has: { spec.containers.0.image: "nginx:1.27" }, count: 0 }
    # A client gives up on an unanswered request after ten seconds.
    wait: 11s
    subjects: ["termination:pods/default/{old}"]

  - say: no-prestop
    numbered: no
    subjects: ["termination:pods/default/{old}", "with:preStop"]

  - end: a-pause-before-the-end
    subjects: ["termination:pods/default/{old}", "with:preStop"]

dial:
  values: [0, 1, 2, 3, 5]
  start: 5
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
    - { traffic: "http://192.0.2.10:30080/", per-second: 20 }
  run:
    - wait: 1s
    - kubectl: set image deployment/shop shop=nginx:1.28
    - wait: 27s
  subjects: ["termination:clients"]
