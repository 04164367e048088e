minutes: 2
number: 8
exams: [cka/networking, ckad/networking]
after: [it-comes-back]
asks: [service-refuses, how-it-finds-pods]
keywords: Service selector labels endpoints EndpointSlice no endpoints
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
    lights: ["pods/default/shop-*"]

  - say: people-come
    do: { traffic: "http://192.0.2.10:30080/" }
    until: { requests: "200", count: 20 }
    lights: ["pods/default/shop-*"]

  - predict: will-it-be-refused
    chapter: store
    choose:
      - { value: shop, text: refuses-it }
      - { value: shpo, text: takes-it }
    answer: { field: spec.selector.app, of: services/default/shop, at: nobody-complains }
    wrong: { shop: any-word }

  - break: two-letters
    offer:
      - { text: mistype-it, kubectl: "set selector service shop app=shpo" }

  - say: nobody-complains
    until: { object: services/default/shop, has: { spec.selector.app: shpo } }
    names: { address: spec.clusterIP }

  - say: an-empty-list
    chapter: control
    until: { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { endpoints.length: 3 }, count: 0 }
    lights: ["kube-controller-manager/cp-1"]

  - say: refused
    until: { requests: ECONNREFUSED, count: 5 }
    lights: [nodes/node-1]

  - say: nobody-gets-in
    until: { requests: ECONNREFUSED, count: 20 }
    lights: ["pods/default/shop-*"]

  - check: which-pod-refused
    choose: [0, 1, 3]
    answer: { receivers: { message: GET, to: "process/*/default/shop-*" }, since: refused }
    wrong: { "1": the-node-did, "3": the-node-did }
    lights: ["pods/default/shop-*"]

  - try: bring-them-back
    numbered: no
    lights: ["pods/default/shop-*"]
    hints: 3
    solution: { kubectl: "set selector service shop app=shop" }

  - say: listed-again
    numbered: no
    until: { object: "endpointslices.discovery.k8s.io/default/shop-*", has: { endpoints.length: 3 } }
    lights: ["kube-controller-manager/cp-1"]

  - say: back-again
    until: { requests: "200", count: 10 }
    lights: ["pods/default/shop-*"]

  - end: look-at-the-list
