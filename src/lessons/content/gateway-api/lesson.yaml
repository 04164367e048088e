minutes: 4
number: 33b
topic: networking
exams: [cka/networking]
after: [an-ingress-and-nobody, canary]
asks: [gateway-or-ingress, route-not-accepted]
keywords: Gateway API GatewayClass HTTPRoute parentRefs backendRefs allowedRoutes NotAllowedByListeners listener weight
world: ingress
terms: [term-gateway-class, term-gateway, term-http-route, term-allowed-routes]
commands:
  - kubectl api-resources --api-group=gateway.networking.k8s.io
  - kubectl get gatewayclasses,gateways,httproutes -A
  - kubectl describe httproute NAME
docs: https://kubernetes.io/docs/concepts/services-networking/gateway/
goal:
  - { object: httproutes.gateway.networking.k8s.io/default/shop, has: { status.parents.0.conditions.0.reason: Accepted } }
setup:
  - until: { object: deployments.apps/ingress-nginx/ingress-nginx-controller, has: { status.readyReplicas: 1 } }
  - do:
      kubectl: apply -f gateway.yaml
      files:
        gateway.yaml: |
          apiVersion: v1
          kind: Namespace
          metadata: { name: infra }
          ---
          apiVersion: gateway.networking.k8s.io/v1
          kind: Gateway
          metadata: { name: public, namespace: infra }
          spec:
            gatewayClassName: nginx
            listeners: [{ name: http, protocol: HTTP, port: 80 }]
    until: { object: gateways.gateway.networking.k8s.io/infra/public, has: { status.addresses.0.value: "*" } }
steps:
  - question: intro
    subjects: ["gateway:gateways.gateway.networking.k8s.io/infra/public", gateways.gateway.networking.k8s.io/infra/public, httproutes.gateway.networking.k8s.io/default/shop, "hide:class", "hide:allowedRoutes"]

  - say: gateway
    replaces: [gateway-class]
    subjects: ["gateway:gateways.gateway.networking.k8s.io/infra/public", gateways.gateway.networking.k8s.io/infra/public, httproutes.gateway.networking.k8s.io/default/shop, gatewayclasses.gateway.networking.k8s.io/nginx, "hide:allowedRoutes"]

  - predict: will-it-attach
    choose:
      - { value: "True", text: attaches }
      - { value: "False", text: does-not-attach }
    answer: { field: status.parents.0.conditions.0.status, of: httproutes.gateway.networking.k8s.io/default/shop, at: not-accepted }
    wrong: { "True": both-must-agree }
    subjects: ["gateway:gateways.gateway.networking.k8s.io/infra/public", gateways.gateway.networking.k8s.io/infra/public, httproutes.gateway.networking.k8s.io/default/shop, "hide:allowedRoutes", "with:attachment", "hide:class"]

  - say: not-accepted
    replaces: [route]
    do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop-v1 }
          spec:
            selector: { matchLabels: { app: shop-v1 } }
            template:
              metadata: { labels: { app: shop-v1 } }
              spec: { containers: [{ name: shop, image: "nginx:1.27" }] }
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop-v2 }
          spec:
            selector: { matchLabels: { app: shop-v2 } }
            template:
              metadata: { labels: { app: shop-v2 } }
              spec: { containers: [{ name: shop, image: "nginx:1.28" }] }
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: shop-v1 }
          spec: { selector: { app: shop-v1 }, ports: [{ port: 80 }] }
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: shop-v2 }
          spec: { selector: { app: shop-v2 }, ports: [{ port: 80 }] }
          ---
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: { name: shop }
          spec:
            parentRefs: [{ name: public, namespace: infra }]
            hostnames: [shop.example]
            rules:
              - backendRefs:
                  - { name: shop-v1, port: 80, weight: 90 }
                  - { name: shop-v2, port: 80, weight: 10 }
    until: { object: "deployments.apps/default/*", has: { status.readyReplicas: 1 }, count: 2 }
    subjects: ["gateway:gateways.gateway.networking.k8s.io/infra/public", gateways.gateway.networking.k8s.io/infra/public, httproutes.gateway.networking.k8s.io/default/shop, "hide:class"]

  - break: allow-routes
    offer:
      - text: allow-all
        kubectl: apply -f gateway.yaml
        files:
          gateway.yaml: |
            apiVersion: gateway.networking.k8s.io/v1
            kind: Gateway
            metadata: { name: public, namespace: infra }
            spec:
              gatewayClassName: nginx
              listeners: [{ name: http, protocol: HTTP, port: 80, allowedRoutes: { namespaces: { from: All } } }]
    subjects: ["gateway:gateways.gateway.networking.k8s.io/infra/public", gateways.gateway.networking.k8s.io/infra/public, httproutes.gateway.networking.k8s.io/default/shop, "with:allowedRoutes", "hide:class"]

  # The proxy loads a change up to 4.3 s after it is stored.
  - say: accepted
    until: { object: httproutes.gateway.networking.k8s.io/default/shop, has: { status.parents.0.conditions.0.reason: Accepted } }
    wait: 5s
    subjects: ["gateway:gateways.gateway.networking.k8s.io/infra/public", gateways.gateway.networking.k8s.io/infra/public, httproutes.gateway.networking.k8s.io/default/shop, "hide:class"]

  - say: split
    replaces: [loaded]
    do: { traffic: "http://192.0.2.10:30080/", per-second: 20, headers: { Host: shop.example, X-Beta: "true" } }
    until: { requests: "200", count: 100 }
    subjects: ["gateway:gateways.gateway.networking.k8s.io/infra/public", gateways.gateway.networking.k8s.io/infra/public, httproutes.gateway.networking.k8s.io/default/shop, clients, "hide:class"]

  - say: header-match
    do:
      kubectl: apply -f route.yaml; sleep 5; kubectl get httproute
      files:
        route.yaml: |
          apiVersion: gateway.networking.k8s.io/v1
          kind: HTTPRoute
          metadata: { name: shop }
          spec:
            parentRefs: [{ name: public, namespace: infra }]
            hostnames: [shop.example]
            rules:
              - backendRefs:
                  - { name: shop-v1, port: 80, weight: 90 }
                  - { name: shop-v2, port: 80, weight: 10 }
              - matches: [{ headers: [{ name: X-Beta, value: "true" }] }]
                backendRefs: [{ name: shop-v2, port: 80 }]
    until: { prints: shop.example }
    subjects: ["gateway:gateways.gateway.networking.k8s.io/infra/public", gateways.gateway.networking.k8s.io/infra/public, httproutes.gateway.networking.k8s.io/default/shop, "hide:requests", "hide:class"]

  - check: which-rule
    number: 11
    choose:
      - { value: 1+, text: first-rule }
      - { value: "0", text: header-rule }
    answer: { messages: { message: GET, to: "process/*/default/shop-v1-*" }, since: header-match, at: most-specific }
    wrong: { 1+: order-breaks-ties }
    subjects: ["gateway:gateways.gateway.networking.k8s.io/infra/public", gateways.gateway.networking.k8s.io/infra/public, httproutes.gateway.networking.k8s.io/default/shop, "hide:requests", "hide:class", "if:rule:0", "if:rule:1"]

  - say: most-specific
    until: { requests: "200", count: 20 }
    subjects: ["gateway:gateways.gateway.networking.k8s.io/infra/public", gateways.gateway.networking.k8s.io/infra/public, httproutes.gateway.networking.k8s.io/default/shop, services/default/shop-v2, "hide:class"]

  - end: summary
    subjects: ["gateway:gateways.gateway.networking.k8s.io/infra/public", gateways.gateway.networking.k8s.io/infra/public, httproutes.gateway.networking.k8s.io/default/shop, "hide:class"]
