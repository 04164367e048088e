steps:
  - say: a-shop
    do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: v1
          kind: Pod
          metadata: { name: shop, labels: { app: shop } }
          spec:
            containers: [{ name: shop, image: nginx:1.27 }]
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: shop }
          spec:
            type: NodePort
            selector: { app: shop }
            ports: [{ port: 80, nodePort: 30080 }]
    until: { object: pods/default/shop, has: { status.phase: Running } }
    subjects: ["components:cluster", services/default/shop, pods/default/shop]

  - say: people-buy
    do: { traffic: "http://192.0.2.10:30080/" }
    until: { requests: "200", count: 10 }
    subjects: ["components:cluster", clients, services/default/shop, pods/default/shop]

  - say: all-off
    do: { power-off: [cp-1, cp-2, cp-3] }
    until: { requests: "200", count: 60 }
    subjects: ["components:cluster", clients, services/default/shop, pods/default/shop]

  - end: it-sells
    subjects: ["recall:all-off"]
