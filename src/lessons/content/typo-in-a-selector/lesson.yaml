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
steps:
  - question: why-does-nobody-answer

  - say: three-behind-one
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
    view: objects
    subjects: [services/default/shop, "pods/default/shop-*"]

  - say: three-endpoints
    numbered: no
    view: objects
    subjects: ["endpointslices.discovery.k8s.io/default/shop-*"]

  - say: people-come
    do: { traffic: "http://192.0.2.10:30080/" }
    until: { requests: "200", count: 20 }
    subjects: [clients, service, "pods/default/shop-*"]

  - predict: will-it-be-refused
    chapter: store
    choose:
      - { value: shop, text: refuses-it }
      - { value: shpo, text: takes-it }
    answer: { field: spec.selector.app, of: services/default/shop, at: an-empty-list }
    wrong: { shop: any-word }
    view: objects
    subjects: [services/default/shop, "pods/default/shop-*"]

  - break: two-letters
    offer:
      - { text: mistype-it, kubectl: "set selector service shop app=shpo" }
    view: objects
    subjects: [services/default/shop, "pods/default/shop-*"]

  - say: an-empty-list
    replaces: [nobody-complains]
    chapter: control
    until: { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { endpoints.length: 3 }, count: 0 }
    view: objects
    subjects: [services/default/shop, "endpointslices.discovery.k8s.io/default/shop-*"]

  - say: refused
    until: { requests: ECONNREFUSED, count: 5 }
    subjects: [clients, service]

  - check: which-pod-refused
    replaces: [nobody-gets-in]
    until: { requests: ECONNREFUSED, count: 20 }
    show:
      - { table: "pods/default/shop-*", mark: [Running] }
      - { table: "endpointslices.discovery.k8s.io/default/shop-*" }
    choose: [0, 1, 3]
    answer: { receivers: { message: GET, to: "process/*/default/shop-*" }, since: refused }
    wrong: { "1": the-node-did, "3": the-node-did }

  - say: reject-rule
    numbered: no
    subjects: ["packet:drop"]

  - try: bring-them-back
    numbered: no
    hints: 3
    solution: { kubectl: "set selector service shop app=shop" }
    show:
      - { yaml: services/default/shop, mark: [spec.selector.app] }
      - { yaml: "pods/default/shop-*", mark: [metadata.labels.app] }

  - say: listed-again
    numbered: no
    until: { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { endpoints.length: 3 } }
    subjects: ["packet:rules", services/default/shop]

  - say: back-again
    until: { requests: "200", count: 10 }
    subjects: [clients, "pods/default/shop-*"]

  - end: look-at-the-list
