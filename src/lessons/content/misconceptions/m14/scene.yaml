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
    until: { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { endpoints.0.conditions.ready: true } }
    subjects: [service, pods/default/shop, "kube-proxy/*"]

  - say: people-buy
    do: { traffic: "http://192.0.2.10:30080/" }
    until: { requests: "200", count: 10 }
    subjects: [clients, pods/default/shop, "kube-proxy/*"]

  - end: no-proxy
    do: { stop: [kube-proxy/node-1, kube-proxy/node-2, kube-proxy/node-3] }
    until: { requests: "200", count: 30 }
    subjects: [clients, pods/default/shop, "kube-proxy/*", kernel/node-1]
