minutes: 3
number: 33
exams: [cka/networking, ckad/design, ckad/deployment]
after: [typo-in-a-selector, rolling-update]
asks: [only-ten-percent, back-at-once]
keywords: Ingress ingress-nginx canary-weight HTTPRoute Gateway API rollout traffic split
world: ingress
goal:
  - { object: deployments.apps/default/new, has: { status.readyReplicas: 1 } }
steps:
  - question: who-tries-it-first

  - say: two-versions
    do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: old }
          spec:
            selector: { matchLabels: { app: old } }
            template:
              metadata: { labels: { app: old } }
              spec: { containers: [{ name: shop, image: "nginx:1.27" }] }
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: new }
          spec:
            selector: { matchLabels: { app: new } }
            template:
              metadata: { labels: { app: new } }
              spec: { containers: [{ name: shop, image: "nginx:1.28" }] }
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: old }
          spec: { selector: { app: old }, ports: [{ port: 80 }] }
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: new }
          spec: { selector: { app: new }, ports: [{ port: 80 }] }
          ---
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata: { name: shop }
          spec:
            ingressClassName: nginx
            rules:
              - host: shop.example
                http:
                  paths: [{ path: /, pathType: Prefix, backend: { service: { name: old, port: { number: 80 } } } }]
    until: { object: "deployments.apps/default/*", has: { status.readyReplicas: 1 }, count: 2 }
    lights: ["pods/default/old-*", "pods/default/new-*"]

  - say: all-to-the-old
    do: { traffic: "http://192.0.2.10:30080/", per-second: 20, headers: { Host: shop.example } }
    until: { requests: "200", count: 40 }
    lights: ["pods/default/old-*"]

  - predict: how-many-of-a-hundred
    chapter: control
    choose:
      - { value: "0", text: none }
      - { value: 1+, text: about-ten }
    answer: { messages: { message: GET, to: "process/*/default/new-*" }, since: a-tenth, at: counted }
    wrong: { "0": both-answer }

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
                  paths: [{ path: /, pathType: Prefix, backend: { service: { name: new, port: { number: 80 } } } }]
    until: { message: GET, to: "process/*/default/new-*" }
    lights: ["pods/default/new-*"]

  - say: counted
    until: { requests: "200", count: 100 }
    names: { few: { messages: { message: GET, to: "process/*/default/new-*" }, since: a-tenth } }
    lights: ["pods/default/new-*"]

  - break: go-on
    offer:
      - { text: half, kubectl: "annotate ingress canary nginx.ingress.kubernetes.io/canary-weight=50 --overwrite" }
      - { text: everybody, kubectl: "annotate ingress canary nginx.ingress.kubernetes.io/canary-weight=100 --overwrite" }

  - say: more
    until: { requests: "200", count: 200 }
    names: { more: { messages: { message: GET, to: "process/*/default/new-*" }, since: go-on } }
    lights: ["pods/default/new-*"]

  - say: back
    do: { kubectl: delete ingress canary }
    until: { requests: "200", count: 120 }

  - check: still-there
    choose: [0, 1]
    answer: { count: "pods/default/new-*", has: { status.phase: Running } }
    wrong: { "0": only-the-way }

  - end: small-steps
