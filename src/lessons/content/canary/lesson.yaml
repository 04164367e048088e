minutes: 3
number: 33
topic: networking
exams: [cka/networking, ckad/design, ckad/deployment]
after: [typo-in-a-selector, rolling-update]
asks: [only-ten-percent, back-at-once]
keywords: Ingress ingress-nginx canary-weight HTTPRoute Gateway API rollout traffic split
world: ingress
terms: [term-canary, term-weight, term-rollback]
commands:
  - kubectl get ingress
  - kubectl describe ingress canary
  - "curl -H 'Host: shop.example' http://INGRESS_ADDRESS/"
docs: https://kubernetes.github.io/ingress-nginx/examples/canary/
renamed:
  v1: { now: shop-v1, was: old }
  v2: { now: shop-v2, was: new }
goal:
  - { object: "deployments.apps/default/{v2}", has: { status.readyReplicas: 1 } }
setup:
  - do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: {v1} }
          spec:
            selector: { matchLabels: { app: {v1} } }
            template:
              metadata: { labels: { app: {v1} } }
              spec: { containers: [{ name: shop, image: "nginx:1.27" }] }
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: {v2} }
          spec:
            selector: { matchLabels: { app: {v2} } }
            template:
              metadata: { labels: { app: {v2} } }
              spec: { containers: [{ name: shop, image: "nginx:1.28" }] }
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: {v1} }
          spec: { selector: { app: {v1} }, ports: [{ port: 80 }] }
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: {v2} }
          spec: { selector: { app: {v2} }, ports: [{ port: 80 }] }
          ---
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata: { name: shop }
          spec:
            ingressClassName: nginx
            rules:
              - host: shop.example
                http:
                  paths: [{ path: /, pathType: Prefix, backend: { service: { name: {v1}, port: { number: 80 } } } }]
    until: { object: "deployments.apps/default/*", has: { status.readyReplicas: 1 }, count: 2 }
  - until: { object: ingresses.networking.k8s.io/default/shop, has: { status.loadBalancer.ingress.0.ip: "*" } }
  - do: { traffic: "http://192.0.2.10:30080/", per-second: 20, headers: { Host: shop.example } }
    until: { requests: "200", count: 40 }
steps:
  - question: who-tries-it-first
    replaces: [two-versions, { step: published, numbered: no }, all-to-the-old]
    subjects: ["routing:ingress", "pods/default/*", ingresses.networking.k8s.io/default/shop]

  - say: two-layers
    numbered: no
    subjects: ["routing:ingress", "pods/default/*", ingresses.networking.k8s.io/default/shop, "with:layers"]

  - predict: how-many-of-a-hundred
    chapter: control
    choose:
      - { value: "0", text: none }
      - { value: 1+, text: about-ten }
    answer: { messages: { message: GET, to: "process/*/default/{v2}-*" }, since: a-tenth, at: counted }
    wrong: { "0": both-answer }
    subjects: ["routing:ingress", "pods/default/*", ingresses.networking.k8s.io/default/shop, "with:weight=10"]

  - say: a-tenth
    do:
      kubectl: apply -f canary.yaml
      files:
        canary.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata:
            name: canary
            annotations:
              nginx.ingress.kubernetes.io/canary: "true"
              nginx.ingress.kubernetes.io/canary-weight: "10"
          spec:
            ingressClassName: nginx
            rules:
              - host: shop.example
                http:
                  paths: [{ path: /, pathType: Prefix, backend: { service: { name: {v2}, port: { number: 80 } } } }]
    until: { message: GET, to: "process/*/default/{v2}-*" }
    subjects: ["routing:ingress", "pods/default/*", ingresses.networking.k8s.io/default/shop, ingresses.networking.k8s.io/default/canary]
    wait: 100ms

  - say: counted
    until: { requests: "200", count: 100 }
    subjects: ["routing:ingress", "pods/default/*", ingresses.networking.k8s.io/default/shop, ingresses.networking.k8s.io/default/canary]

  - break: go-on
    offer:
      - { text: half, kubectl: "annotate ingress canary nginx.ingress.kubernetes.io/canary-weight=50 --overwrite" }
      - { text: everybody, kubectl: "annotate ingress canary nginx.ingress.kubernetes.io/canary-weight=100 --overwrite" }
    subjects: ["routing:ingress", "pods/default/*", ingresses.networking.k8s.io/default/shop, ingresses.networking.k8s.io/default/canary, "with:canary-weight"]

  - say: more
    until: { requests: "200", count: 200 }
    subjects: ["routing:ingress", "pods/default/*", ingresses.networking.k8s.io/default/shop, ingresses.networking.k8s.io/default/canary]

  - check: after-rollback
    numbered: no
    choose: [0, 1]
    answer: { count: "pods/default/{v2}-*", has: { status.phase: Running }, at: back }
    wrong: { "0": only-the-way }
    subjects: ["routing:ingress", "pods/default/*", ingresses.networking.k8s.io/default/shop, ingresses.networking.k8s.io/default/canary, "if:ingresses.networking.k8s.io/default/canary=deleted"]

  - say: back
    replaces: [still-there, { step: still-running, numbered: no }]
    do: { kubectl: delete ingress canary }
    until: { requests: "200", count: 120 }
    subjects: ["routing:ingress", "pods/default/*", ingresses.networking.k8s.io/default/shop, ingresses.networking.k8s.io/default/canary]

  - end: small-steps
    subjects: ["routing:ingress"]

dial:
  values: [0, 10, 25, 50, 100]
  start: 25
  setup:
    - kubectl: create deployment shop-v1 --image=nginx:1.27 --port=80
    - kubectl: create deployment shop-v2 --image=nginx:1.28 --port=80
    - kubectl: expose deployment shop-v1
    - kubectl: expose deployment shop-v2
    - kubectl: create ingress shop --class=nginx --rule='shop.example/*=shop-v1:80'
    - kubectl: >-
        create ingress canary --class=nginx --rule='shop.example/*=shop-v2:80'
        --annotation nginx.ingress.kubernetes.io/canary=true --annotation nginx.ingress.kubernetes.io/canary-weight={value}
    - wait: 30s
  run:
    - { traffic: "http://192.0.2.10:30080/", per-second: 16, headers: { Host: shop.example } }
    - wait: 6s
  subjects: ["routing:ingress", ingresses.networking.k8s.io/default/shop, ingresses.networking.k8s.io/default/canary]
