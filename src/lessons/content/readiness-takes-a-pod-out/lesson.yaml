minutes: 5
number: 9b
topic: workloads
exams: [cka/workloads, ckad/observability, ckad/networking]
after: [service-types]
asks: [running-without-requests, does-it-restart]
keywords: readinessProbe endpoints not ready 404 503
terms: [term-readiness, term-ready, term-slice, term-liveness]
commands:
  - kubectl get pods -o wide
  - kubectl describe endpointslices
  - kubectl get events --field-selector reason=Unhealthy
docs: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#define-readiness-probes
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
  - { object: deployments.apps/default/db, has: { status.readyReplicas: 1 } }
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
    wait: 10s
  - do: { traffic: "http://192.0.2.10:30080/", per-second: 20 }
    until: { object: "pods/default/shop-*", has: { status.phase: Running } }
    wait: 4s
    names: { ill: metadata.name }
steps:
  - question: who-keeps-them-away
    replaces: [three-serve, people-come]
    subjects: ["probes:services/default/shop", "if:pods/default/{ill}=failing"]

  - predict: how-many-get-requests
    replaces: [this-one]
    choose: [2, 3]
    answer: { receivers: { message: GET, to: "process/*/default/shop-*" }, since: it-is-forgotten, at: how-often-restarted }
    wrong: { "3": it-still-runs }
    subjects: ["probes:services/default/shop", "if:pods/default/{ill}=failing"]

  - break: lose-the-page
    offer:
      - { text: delete-it, kubectl: "exec {ill} -- rm /usr/share/nginx/html/index.html" }
    subjects: ["probes:services/default/shop", "if:pods/default/{ill}=rm index.html"]

  - say: one-in-three
    wait: 4100ms
    subjects: ["probes:services/default/shop"]

  - say: it-is-forgotten
    replaces: [not-ready]
    chapter: control
    until: { object: "pods/default/{ill}", has: { status.containerStatuses.0.ready: false } }
    wait: 4200ms
    subjects: ["probes:services/default/shop"]

  - check: how-often-restarted
    replaces: [left-alone]
    wait: 4s
    choose:
      - { value: "0", text: never }
      - { value: "1", text: once }
    answer: { field: status.containerStatuses.0.restartCount, of: "pods/default/{ill}" }
    wrong: { "1": M18 }
    subjects: ["probes:services/default/shop", "hide:restarts", "if:pods/default/{ill}"]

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
    wait: 12s
    subjects: ["probes:services/default/shop"]

  - break: the-next-one
    until: { object: "pods/default/shop-*", has: { status.phase: Running } }
    wait: 12s
    names: { next: metadata.name }
    offer:
      - { text: delete-it, kubectl: "exec {next} -- rm /usr/share/nginx/html/index.html" }
    subjects: ["probes:services/default/shop", "if:pods/default/{next}=rm index.html"]

  - say: started-anew
    chapter: start
    until: { object: "pods/default/{next}", has: { status.containerStatuses.0.ready: false } }
    wait: 4s
    subjects: ["probes:services/default/shop", "hide:healthy"]

  - say: out-or-anew
    chapter: end
    replaces: [{ step: ready-again, numbered: no }]
    until: { object: "pods/default/{next}", has: { status.containerStatuses.0.restartCount: 1, status.containerStatuses.0.ready: true } }
    wait: 6s
    subjects: ["probes:services/default/shop", "hide:healthy"]

  - say: in-your-app
    added: yes
    do:
      kubectl: apply -f shop.yaml
      files: { shop.yaml: "@course-app before 7" }
    until: { object: "pods/default/shop-*", has: { spec.containers.0.name: nginx, status.containerStatuses.0.ready: true }, count: 3 }
    wait: 3s
    manifest: { file: shop.yaml, object: Deployment/shop, fields: [spec.template.spec.containers.0.readinessProbe.httpGet.path, spec.template.spec.containers.0.readinessProbe.httpGet.port] }

  - try: probe-the-db
    added: yes
    do: { traffic: "http://192.0.2.10:30080/", per-second: 0 }
    hints: 1
    manifest:
      file: shop.yaml
      object: Deployment/db
      blanks: [spec.template.spec.containers.0.readinessProbe.tcpSocket.port, spec.template.spec.containers.0.readinessProbe.periodSeconds]
    solution:
      kubectl: apply -f shop.yaml
      files: { shop.yaml: "@course-app after 7" }
    checks:
      - { text: right-port, object: deployments.apps/default/db, has: { spec.template.spec.containers.0.readinessProbe.tcpSocket.port: 6379 }, ready: yes }
      - { text: every-five, object: deployments.apps/default/db, has: { spec.template.spec.containers.0.readinessProbe.periodSeconds: 5 } }

  - say: probed
    added: yes
    until: { object: "pods/default/db-*", has: { spec.containers.0.readinessProbe.periodSeconds: 5, status.containerStatuses.0.ready: true }, count: 1 }
    wait: 1s

  - say: every-time
    wait: 25s
    subjects: ["probes:services/default/db", "hide:restarts"]

  - end: your-app
    app: shop.yaml
