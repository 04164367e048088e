minutes: 3
number: 32
topic: networking
exams: [cka/networking, ckad/networking]
after: [typo-in-a-selector]
asks: [no-address, who-serves-it]
keywords: Ingress controller ingress-nginx IngressClass ADDRESS empty connection refused 404
terms: [term-ingress, term-controller, term-class, term-default-backend]
commands:
  - kubectl get ingressclass
  - kubectl get ingress --all-namespaces
  - kubectl describe ingress NAME
  - kubectl get pods,services -n ingress-nginx
docs: https://kubernetes.io/docs/concepts/services-networking/ingress-controllers/
goal:
  - { object: ingresses.networking.k8s.io/default/shop }
setup:
  - do:
      kubectl: apply -f shop.yaml
      files:
        shop.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            replicas: 3
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec: { containers: [{ name: shop, image: "nginx:1.27" }] }
          ---
          apiVersion: v1
          kind: Service
          metadata: { name: shop }
          spec: { selector: { app: shop }, ports: [{ port: 80 }] }
          ---
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata: { name: shop }
          spec:
            ingressClassName: nginx
            rules:
              - host: shop.example
                http:
                  paths: [{ path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }]
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
steps:
  - question: why-does-nobody-open
    replaces: [a-door-on-paper]
    subjects: ["routing:ingress", ingresses.networking.k8s.io/default/shop, "pods/default/shop-*", "with:rules", "hide:controller"]

  - predict: what-do-they-get
    choose:
      - { value: "1+", text: a-page }
      - { value: "0", text: no-page }
    answer: { requests: "200", at: refused }
    wrong: { "1+": M16 }
    subjects: ["routing:ingress", ingresses.networking.k8s.io/default/shop, "pods/default/shop-*", "with:rules", "hide:controller", "with:host=shop.example"]

  - say: refused
    do: { traffic: "http://192.0.2.10:30080/", headers: { Host: shop.example } }
    until: { requests: ECONNREFUSED, count: 10 }
    subjects: ["routing:ingress", ingresses.networking.k8s.io/default/shop, "pods/default/shop-*", "with:rules", clients]

  - break: somebody-is-missing
    offer:
      - { text: install-it, kubectl: "apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.15.1/deploy/static/provider/baremetal/deploy.yaml" }
    subjects: ["routing:ingress", ingresses.networking.k8s.io/default/shop, "pods/default/shop-*", "with:rules", "with:ADDRESS"]

  - say: it-runs
    chapter: start
    until: { object: deployments.apps/ingress-nginx/ingress-nginx-controller, has: { status.readyReplicas: 1 } }
    subjects: ["routing:ingress", ingresses.networking.k8s.io/default/shop, "pods/default/shop-*", "with:rules", "hide:requests"]

  - say: pages-at-last
    replaces: [{ step: two-layers, numbered: no }]
    until: { requests: "200", count: 20 }
    # The controller publishes the address once a minute. Unlike a condition, a wait lets older links go on sooner.
    wait: 60s
    subjects: ["routing:ingress", ingresses.networking.k8s.io/default/shop, "pods/default/shop-*", "with:rules", "with:ADDRESS", clients]

  - check: without-the-paper
    choose:
      - { value: "0", text: still-a-page }
      - { value: "1+", text: not-found }
    answer: { requests: "404", at: nobody-knows-it }
    wrong: { "0": it-follows }
    subjects: ["routing:ingress", ingresses.networking.k8s.io/default/shop, "pods/default/shop-*", "with:rules", "if:ingresses.networking.k8s.io/default/shop=deleted"]

  - say: nobody-knows-it
    chapter: control
    do: { kubectl: "delete ingress shop" }
    until: { requests: "404", count: 10 }
    subjects: ["routing:ingress", ingresses.networking.k8s.io/default/shop, "pods/default/shop-*", "with:rules", clients]

  - say: written-again
    do:
      kubectl: apply -f ingress.yaml
      files:
        ingress.yaml: |
          apiVersion: networking.k8s.io/v1
          kind: Ingress
          metadata: { name: shop }
          spec:
            ingressClassName: nginx
            rules:
              - host: shop.example
                http:
                  paths: [{ path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }]
    until: { requests: "200", count: 10 }
    wait: 2s
    subjects: ["routing:ingress", ingresses.networking.k8s.io/default/shop, "pods/default/shop-*", "with:rules", clients]

  - end: paper-and-porter
    subjects: ["recall:pages-at-last"]
