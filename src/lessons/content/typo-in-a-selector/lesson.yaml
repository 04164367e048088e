minutes: 2
number: 8
topic: networking
exams: [cka/networking, ckad/networking]
after: [it-comes-back]
asks: [service-refuses, how-it-finds-pods]
keywords: Service selector labels endpoints EndpointSlice no endpoints
terms: [term-selector, term-endpointslice, term-endpoint]
commands:
  - kubectl get service shop -o wide
  - kubectl get pods --show-labels
  - kubectl get endpointslices -l kubernetes.io/service-name=shop
docs: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
goal:
  - { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { endpoints.length: 3 } }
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
    wait: 2s
  - do: { traffic: "http://192.0.2.10:30080/" }
    until: { requests: "200", count: 1 }
    wait: 4s
steps:
  - question: why-does-nobody-answer
    replaces: [three-behind-one, people-come]
    subjects: ["endpoints:services/default/shop", services/default/shop, clients, "hide:slice"]

  - say: three-endpoints
    numbered: no
    subjects: ["endpoints:services/default/shop", services/default/shop, "endpointslices.discovery.k8s.io/default/shop-*"]

  - predict: will-it-be-refused
    chapter: store
    choose:
      - { value: shop, text: refuses-it }
      - { value: shpo, text: takes-it }
    answer: { field: spec.selector.app, of: services/default/shop, at: an-empty-list }
    wrong: { shop: any-word }
    subjects: ["endpoints:services/default/shop", services/default/shop, "if:services/default/shop=app=shpo"]

  - break: two-letters
    offer:
      - { text: mistype-it, kubectl: "set selector service shop app=shpo" }
    subjects: ["endpoints:services/default/shop", services/default/shop, "if:services/default/shop=app=shpo"]

  - say: an-empty-list
    replaces: [nobody-complains]
    chapter: control
    until: { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { endpoints.length: 3 }, count: 0 }
    subjects: ["endpoints:services/default/shop", services/default/shop, "endpointslices.discovery.k8s.io/default/shop-*"]

  - check: which-pod-refused
    replaces: [refused, nobody-gets-in]
    until: { requests: ECONNREFUSED, count: 1 }
    wait: 2s
    choose: [0, 1, 3]
    answer: { receivers: { message: GET, to: "process/*/default/shop-*" }, since: which-pod-refused, at: reject-rule }
    wrong: { "1": the-node-did, "3": the-node-did }
    subjects: ["endpoints:services/default/shop", services/default/shop, clients, "hide:rules", "hide:slice", "hide:matches"]

  - say: reject-rule
    numbered: no
    wait: 3s
    subjects: ["endpoints:services/default/shop", services/default/shop, clients]

  - try: bring-them-back
    numbered: no
    hints: 3
    solution: { kubectl: "set selector service shop app=shop" }
    subjects: ["endpoints:services/default/shop", services/default/shop]

  - say: back-again
    replaces: [{ step: listed-again, numbered: no }]
    until: { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { endpoints.length: 3 } }
    wait: 5s
    subjects: ["endpoints:services/default/shop", services/default/shop, "endpointslices.discovery.k8s.io/default/shop-*", clients]

  - end: look-at-the-list
    subjects: ["recall:reject-rule"]
