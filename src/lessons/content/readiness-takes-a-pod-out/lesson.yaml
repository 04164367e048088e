minutes: 3
number: 9b
exams: [cka/workloads, ckad/observability, ckad/networking]
after: [two-probes, typo-in-a-selector]
asks: [running-without-requests, does-it-restart]
keywords: readinessProbe endpoints not ready 404 503
terms: [term-readiness, term-ready, term-slice, term-liveness]
commands:
  - kubectl get pods -o wide
  - kubectl describe endpointslices
  - kubectl get events --field-selector reason=Unhealthy
docs: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#define-readiness-probes
goal:
  - { object: "pods/default/shop-*", has: { status.containerStatuses.0.ready: true }, count: 3 }
steps:
  - question: who-keeps-them-away

  - say: three-serve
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
                    readinessProbe: { periodSeconds: 2, httpGet: { path: /index.html, port: 80 } }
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
    show: { yaml: deployments.apps/default/shop, mark: [spec.template.spec.containers.0.readinessProbe.httpGet.path, spec.template.spec.containers.0.readinessProbe.periodSeconds], context: [spec.replicas] }

  - say: people-come
    do: { traffic: "http://192.0.2.10:30080/", per-second: 20 }
    until: { requests: "200", count: 20 }
    subjects: [service, "pods/default/shop-*"]

  - predict: how-many-get-requests
    replaces: [this-one]
    until: { object: "pods/default/shop-*", has: { status.phase: Running } }
    names: { ill: metadata.name }
    choose: [2, 3]
    answer: { receivers: { message: GET, to: "process/*/default/shop-*" }, since: it-is-forgotten, at: left-alone }
    wrong: { "3": it-still-runs }
    subjects: ["pods/default/{ill}"]

  - break: lose-the-page
    offer:
      - { text: delete-it, kubectl: "exec {ill} -- rm /usr/share/nginx/html/index.html" }
    subjects: ["pods/default/{ill}"]

  - say: one-in-three
    until: { requests: "4*", count: 8 }
    subjects: [clients, "pods/default/{ill}"]

  - say: not-ready
    until: { object: "pods/default/{ill}", has: { status.containerStatuses.0.ready: false } }
    xray: { part: kubelet, about: "pods/default/{ill}" }
    subjects: [readiness, ready]

  - say: it-is-forgotten
    chapter: control
    until: { requests: "200", count: 40 }
    subjects: ["packet:rules", services/default/shop, "pods/default/{ill}"]

  - say: left-alone
    until: { requests: "200", count: 60 }
    subjects: [service, "pods/default/{ill}"]

  - check: how-often-restarted
    choose:
      - { value: "0", text: never }
      - { value: "1", text: once }
    answer: { field: status.containerStatuses.0.restartCount, of: "pods/default/{ill}" }
    wrong: { "1": M18 }
    subjects: ["pods/default/{ill}"]

  - say: with-a-livenessprobe
    chapter: control
    do:
      kubectl: apply -f shop-liveness.yaml
      files:
        shop-liveness.yaml: |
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
                    readinessProbe: { periodSeconds: 2, httpGet: { path: /index.html, port: 80 } }
                    livenessProbe: { periodSeconds: 5, httpGet: { path: /index.html, port: 80 } }
    until:
      object: deployments.apps/default/shop
      has: { status.observedGeneration: 2, status.updatedReplicas: 3, status.replicas: 3, status.readyReplicas: 3 }
    show: { yaml: deployments.apps/default/shop, mark: [spec.template.spec.containers.0.livenessProbe.httpGet.path, spec.template.spec.containers.0.livenessProbe.periodSeconds], context: [spec.template.spec.containers.0.readinessProbe.periodSeconds] }

  - say: the-next-one
    until: { object: "pods/default/shop-*", has: { status.phase: Running } }
    names: { next: metadata.name }
    xray: { part: kubelet, about: "pods/default/{next}" }
    subjects: [probes]

  - say: started-anew
    chapter: start
    do: { kubectl: "exec {next} -- rm /usr/share/nginx/html/index.html" }
    until: { object: "pods/default/{next}", has: { status.containerStatuses.0.restartCount: 1 } }
    xray: { part: kubelet, about: "pods/default/{next}" }
    subjects: [probes, restarts]

  - say: ready-again
    numbered: no
    until: { requests: "200", count: 100 }
    subjects: [service, "pods/default/{next}"]

  - end: out-or-anew
    until: { object: "pods/default/{next}", has: { status.containerStatuses.0.ready: true } }
