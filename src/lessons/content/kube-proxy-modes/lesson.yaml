minutes: 4
number: 30c
topic: networking
exams: [cka/networking]
after: [kube-proxy-stopped]
asks: [which-mode, is-ipvs-deprecated]
keywords: iptables IPVS nftables proxy mode KUBE-SERVICES netfilter
terms: [term-proxy-mode, term-iptables, term-ipvs, term-nftables]
commands:
  - kubectl -n kube-system get cm kube-proxy -o yaml | grep mode
  - sudo iptables -t nat -L KUBE-SERVICES -n
  - sudo ipvsadm -Ln
  - sudo nft list table ip kube-proxy
docs: https://kubernetes.io/docs/reference/networking/virtual-ips/
goal:
  - { object: "services/default/extra-*", count: 20 }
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
            replicas: 2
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
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
  - do: { traffic: "http://192.0.2.10:30080/" }
    until: { requests: "200", count: 20 }
steps:
  - question: intro
    replaces: [three-modes]
    subjects: ["packet:iptables", "packet:ipvs", "packet:nftables", "hide:checks"]

  - say: find-the-service
    subjects: ["packet:iptables"]

  - say: pick-a-pod
    subjects: ["packet:dnat"]

  - say: masquerade
    numbered: no
    subjects: ["packet:snat"]

  - predict: which-nodes
    choose: [2, 3]
    answer: { receivers: { message: iptables-restore, to: "kernel/*" }, since: which-nodes, at: longer-list }
    wrong: { "2": any-client }
    subjects: ["packet:network", "hide:rules", "pods/default/shop-*"]

  - break: add-services
    offer:
      - text: add-button
        kubectl: apply -f extra.yaml
        files:
          extra.yaml: |
            apiVersion: v1
            kind: List
            items:
              - { apiVersion: v1, kind: Service, metadata: { name: extra-1 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-2 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-3 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-4 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-5 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-6 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-7 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-8 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-9 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-10 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-11 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-12 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-13 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-14 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-15 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-16 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-17 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-18 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-19 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
              - { apiVersion: v1, kind: Service, metadata: { name: extra-20 }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
    subjects: ["packet:iptables"]

  - say: longer-list
    replaces: [iptables-at-scale]
    until: { requests: "200", count: 50 }
    subjects: ["packet:iptables", "with:nodes"]

  - say: ipvs
    subjects: ["packet:ipvs"]

  - say: nftables
    subjects: ["packet:nftables"]

  - check: where-to-switch
    choose: [kube-apiserver, kubelet, kube-proxy]
    answer: { sender: { message: iptables-restore, to: kernel/node-1 } }
    wrong: { kube-apiserver: not-in-the-api, kubelet: not-the-kubelet }
    subjects: ["packet:network", services/default/shop, "hide:writer"]

  - end: summary
    subjects: ["packet:nftables", "packet:iptables", "packet:ipvs"]
