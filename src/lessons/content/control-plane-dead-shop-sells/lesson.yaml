minutes: 3
number: 40c
topic: control-plane
exams: [cka/architecture, cka/troubleshooting]
after: [api-server-dies, typo-in-a-selector]
asks: [do-users-notice, and-then-a-node]
keywords: control plane down kube-apiserver etcd traffic Service
terms: [term-control-plane, term-data-plane, term-self-healing]
commands:
  - kubectl get --raw '/readyz?verbose'
  - kubectl get pods -n kube-system -o wide
  - kubectl get endpointslices
docs: https://kubernetes.io/docs/concepts/architecture/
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
    subjects: [control-plane, "pods/default/shop-*"]

  - say: people-come
    do: { traffic: "http://192.0.2.10:30080/" }
    until: { requests: "200", count: 20 }
    subjects: [clients, service, "pods/default/shop-*"]

  - predict: is-any-lost
    chapter: control
    choose:
      - { value: "0", text: none }
      - { value: 1+, text: they-are-lost }
    answer: { requests: "E*", at: still-sold }
    wrong: { 1+: M12 }
    subjects: [control-plane, clients]

  - break: all-three-machines
    offer:
      - { text: switch-them-off, power-off: [cp-1, cp-2, cp-3] }
    subjects: [control-plane, clients]

  - say: still-sold
    until: { requests: "200", count: 120 }
    names: { served: { requests: "200" } }
    subjects: [control-plane, clients]

  - say: rules-remain
    numbered: no
    subjects: ["packet:dnat"]

  - say: nobody-takes-it-out
    replaces: [a-node-too]
    do: { power-off: node-3 }
    until: { requests: "E*", count: 30 }
    subjects: [control-plane, nodes/node-3, clients]

  - check: how-many-serve
    choose: [2, 3]
    answer: { running: "default/shop-*" }
    wrong: { "3": nobody-replaces-it }
    subjects: [deployments.apps/default/shop]

  - say: power-again
    do: { heal: [cp-1, cp-2, cp-3] }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
    subjects: [control-plane, nodes/node-3, clients]

  - say: node-is-back
    numbered: no
    do: { heal: all }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    subjects: [control-plane, nodes/node-3, "pods/default/shop-*"]

  - end: nothing-changes
