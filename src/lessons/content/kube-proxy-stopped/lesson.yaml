minutes: 3
number: 30
topic: networking
exams: [cka/networking, ckad/networking]
after: [typo-in-a-selector]
asks: [through-kube-proxy, pods-that-are-gone]
keywords: kube-proxy iptables IPVS nftables rules
terms: [term-kube-proxy, term-data-plane, term-stale-rules]
commands:
  - kubectl -n kube-system get pods -l k8s-app=kube-proxy -o wide
  - kubectl -n kube-system logs daemonset/kube-proxy
  - sudo iptables-save -t nat | grep default/shop
docs: https://kubernetes.io/docs/reference/networking/virtual-ips/
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 2 } }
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
  - question: does-the-traffic-stop
    replaces: [two-serve, people-come]
    subjects: ["packet:route", clients, kube-proxy/node-1, "pods/default/shop-*"]

  - say: rules-written
    numbered: no
    subjects: ["packet:rules", services/default/shop]

  - predict: is-any-lost
    choose:
      - { value: "0", text: none }
      - { value: 1+, text: they-are-lost }
    answer: { requests: "E*", at: still-served }
    wrong: { 1+: M14 }
    subjects: ["packet:route", kube-proxy/node-1, "pods/default/shop-*"]

  - break: switch-it-off
    offer:
      - { text: stop-it, stop: kube-proxy/node-1 }
    subjects: ["packet:route", kube-proxy/node-1, "pods/default/shop-*"]

  - say: still-served
    replaces: [{ step: rules-remain, numbered: no }]
    until: { requests: "200", count: 120 }
    subjects: ["packet:route", kube-proxy/node-1, "pods/default/shop-*"]

  - say: stale-rules
    numbered: no
    replaces: [new-pods]
    do: { kubectl: "rollout restart deployment shop" }
    until: { requests: "E*", count: 12 }
    subjects: ["packet:rules", "packet:stale", services/default/shop, kube-proxy/node-1]

  - check: how-many-get-requests
    number: 9
    choose: [0, 2]
    answer: { receivers: { message: GET, to: "process/*/default/shop-*" }, since: stale-rules, at: in-vain }
    wrong: { "2": old-addresses }
    subjects: ["packet:send", "packet:ready", kube-proxy/node-1, "pods/default/shop-*"]

  - say: in-vain
    until: { requests: "E*", count: 8 }
    subjects: ["packet:drop", kube-proxy/node-1, "pods/default/shop-*"]

  - say: it-is-back
    do: { heal: all }
    until: { requests: "200", count: 5 }
    subjects: ["packet:rules", services/default/shop, kube-proxy/node-1]

  - end: rules-grow-old
    replaces: [{ step: served-again, numbered: no }]
    wait: 3s
    subjects: ["packet:route", "with:write", kube-proxy/node-1, "pods/default/shop-*"]
