minutes: 3
number: 30b
topic: networking
exams: [cka/networking, ckad/networking]
after: [kube-proxy-stopped]
asks: [one-pod-does-it-all, requests-or-connections]
keywords: keep-alive gRPC HTTP/2 load balancing traffic uneven
terms: [term-keep-alive, term-conntrack, term-layer-4, term-layer-7]
commands:
  - kubectl top pods -l app=shop
  - kubectl logs -l app=shop --prefix --tail=5
  - sudo conntrack -L -p tcp --dport 30080
docs: https://kubernetes.io/docs/reference/networking/virtual-ips/
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 4 } }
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
            replicas: 1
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
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 1 } }
  - do: { traffic: "http://192.0.2.10:30080/", kept-connections: 1 }
    until: { requests: "200", count: 1 }
    wait: 4s
steps:
  - question: where-are-the-others
    replaces: [one-serves, a-connection-is-kept]
    subjects: ["keepalive:services/default/shop", services/default/shop, clients]

  - predict: how-many-get-requests
    choose: [1, 4]
    answer: { receivers: { message: GET, to: "process/*/default/shop-*" }, since: how-many-get-requests, at: still-one }
    wrong: { "4": not-shared-out }
    subjects: ["keepalive:services/default/shop", services/default/shop, clients, "if:backends=replicas: 4"]

  - say: still-one
    replaces: [four-are-ready]
    do: { kubectl: "scale deployment shop --replicas=4" }
    until: { requests: "200", count: 100 }
    subjects: ["keepalive:services/default/shop", services/default/shop, clients]
    lights: ["pods/default/shop-*"]

  - say: tracked
    numbered: no
    wait: 300ms
    subjects: ["keepalive:services/default/shop", services/default/shop, clients, "with:conntrack"]

  - break: cut-it
    offer:
      - { text: delete-them, kubectl: "delete pods -l app=shop" }
    subjects: ["keepalive:services/default/shop", services/default/shop, clients, "with:conntrack", "if:backends=delete pods …"]

  - say: torn
    until: { message: RST, to: clients }
    subjects: ["keepalive:services/default/shop", services/default/shop, clients]

  - check: and-now
    replaces: [again-one]
    until: { requests: "200", count: 50 }
    choose: [1, 4]
    answer: { receivers: { message: GET, to: "process/*/default/shop-*" }, since: torn }
    wrong: { "4": one-lot }
    subjects: ["keepalive:services/default/shop", services/default/shop, clients, "hide:pods"]

  - say: pinned-again
    numbered: no
    subjects: ["keepalive:services/default/shop", services/default/shop, clients, "with:conntrack"]

  - say: a-new-one-each-time
    do: { traffic: "http://192.0.2.10:30080/" }
    until: { requests: "200", count: 60 }
    names: { all: { receivers: { message: GET, to: "process/*/default/shop-*" }, since: and-now } }
    subjects: ["keepalive:services/default/shop", services/default/shop, clients, "with:conntrack"]

  - end: spread-them-yourself
    subjects: ["recall:tracked"]
