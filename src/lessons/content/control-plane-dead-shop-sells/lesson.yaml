minutes: 3
number: 40c
exams: [cka/architecture, cka/troubleshooting]
after: [api-server-dies, typo-in-a-selector]
asks: [do-users-notice, and-then-a-node]
keywords: control plane down kube-apiserver etcd traffic Service
goal:
  - { object: nodes/node-3, has: { status.conditions.3.status: "True" } }
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
steps:
  - question: does-the-shop-close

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
    do: { traffic: "http://192.0.2.10:30080/" }
    until: { requests: "200", count: 20 }
    lights: ["pods/default/shop-*"]

  - predict: is-any-lost
    chapter: control
    choose:
      - { value: "0", text: none }
      - { value: 1+, text: they-are-lost }
    answer: { requests: "E*", at: still-sold }
    wrong: { 1+: M12 }

  - break: all-three-machines
    offer:
      - { text: switch-them-off, power-off: [cp-1, cp-2, cp-3] }

  - say: still-sold
    until: { requests: "200", count: 120 }
    names: { served: { requests: "200" } }
    lights: ["pods/default/shop-*"]

  - say: a-node-too
    do: { power-off: node-3 }
    until: { requests: "E*", count: 3 }
    lights: [nodes/node-3]

  - say: nobody-takes-it-out
    until: { requests: "E*", count: 30 }
    names: { lost: { requests: "E*" } }
    lights: [nodes/node-3]

  - check: how-many-serve
    choose: [2, 3]
    answer: { receivers: { message: GET, to: "process/*/default/shop-*" }, since: a-node-too }
    wrong: { "3": nobody-replaces-it }
    lights: ["pods/default/shop-*"]

  - say: power-again
    do: { heal: [cp-1, cp-2, cp-3] }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    lights: [nodes/node-3, "kube-controller-manager/cp-1"]

  - end: nothing-changes
    do: { heal: all }
