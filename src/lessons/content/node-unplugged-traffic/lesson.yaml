minutes: 3
number: 37b
topic: nodes
exams: [cka/troubleshooting, cka/networking]
after: [node-unplugged, typo-in-a-selector]
asks: [only-some-time-out, when-is-it-avoided]
keywords: timeout NotReady endpoints node failure
terms: [term-endpointslice, term-grace-period, term-toleration]
commands:
  - kubectl get nodes --watch
  - kubectl get pods -o wide
  - kubectl describe endpointslices
docs: https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
steps:
  - question: how-long-in-vain

  - say: one-each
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
    subjects: ["packet:rules", services/default/shop]

  - say: people-come
    do: { traffic: "http://192.0.2.10:30080/", per-second: 5 }
    until: { requests: "200", count: 10 }
    subjects: [clients, service, "pods/default/shop-*"]

  - predict: when-does-it-end
    chapter: control
    choose:
      - { value: 0, text: at-once }
      - { value: 1, text: in-one }
      - { value: 5, text: in-five }
    answer: { minutes-since: when-does-it-end, at: taken-out }
    wrong: { "0": nobody-knows, "5": two-clocks }
    subjects: [nodes/node-3]

  - break: pull-the-plug
    offer:
      - { text: switch-it-off, power-off: node-3 }
    subjects: [nodes/node-3]

  - say: in-vain
    replaces: [still-sent-there]
    until: { requests: "E*", count: 5 }
    subjects: [clients, nodes/node-3]

  - say: taken-out
    until: { message: MODIFIED, to: kube-proxy/node-1, about: "endpointslices.discovery.k8s.io/default/shop-*" }
    subjects: ["packet:rules", services/default/shop, nodes/node-3]

  - say: all-answered
    until: { requests: "200", count: 68 }
    names: { lost: { requests: "E*" } }
    subjects: [clients, service]

  - check: how-many-serve
    choose: [2, 3]
    answer: { count: "pods/default/shop-*", has: { status.phase: Running } }
    wrong: { "2": last-heard }
    subjects: [clients, nodes/node-3]

  - say: quiet
    do: { traffic: "http://192.0.2.10:30080/", per-second: 0 }
    show: { table: "pods/default/shop-*", mark: [Running] }

  - say: the-new-one
    until: { object: "pods/default/shop-*", has: { status.phase: Pending } }
    subjects: ["pods/default/shop-*"]

  - end: two-clocks-run
