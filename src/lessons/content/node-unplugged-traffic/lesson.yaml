minutes: 3
number: 37b
exams: [cka/troubleshooting, cka/networking]
after: [node-unplugged, typo-in-a-selector]
asks: [only-some-time-out, when-is-it-avoided]
keywords: timeout NotReady endpoints node failure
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
    lights: ["pods/default/shop-*"]

  - say: people-come
    do: { traffic: "http://192.0.2.10:30080/", per-second: 5 }
    until: { requests: "200", count: 10 }
    lights: ["pods/default/shop-*"]

  - predict: when-does-it-end
    chapter: control
    choose:
      - { value: 0, text: at-once }
      - { value: 1, text: in-one }
      - { value: 5, text: in-five }
    answer: { minutes-since: when-does-it-end, at: taken-out }
    wrong: { "0": nobody-knows, "5": two-clocks }
    lights: ["pods/default/shop-*"]

  - break: pull-the-plug
    offer:
      - { text: switch-it-off, power-off: node-3 }

  - say: still-sent-there
    until: { object: "pods/default/shop-*", has: { spec.nodeName: node-3 } }
    lights: [nodes/node-3]

  - say: in-vain
    until: { requests: "E*", count: 5 }
    lights: [nodes/node-3]

  - say: taken-out
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    lights: [nodes/node-3, "kube-controller-manager/cp-1"]

  - say: all-answered
    until: { requests: "200", count: 70 }
    names: { lost: { requests: "E*" } }
    lights: ["pods/default/shop-*"]

  - check: how-many-serve
    choose: [2, 3]
    answer: { count: "pods/default/shop-*", has: { status.phase: Running } }
    wrong: { "2": last-heard }

  - say: quiet
    do: { traffic: "http://192.0.2.10:30080/", per-second: 0 }

  - say: the-new-one
    until: { object: "pods/default/shop-*", has: { status.phase: Pending } }

  - end: two-clocks-run
